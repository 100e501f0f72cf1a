package org.parasift.classify;

import static org.parasift.classify.ModelContainer.all;
import static org.parasift.classify.ModelContainer.optional;
import static org.parasift.classify.ModelContainer.section;

import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.Knowledge;
import org.parasift.features.VectorTable;

/** Reads and writes the sections of a model file. */
final class ModelSections {
    private static final String[] TAGS = {
        "VECS", "RECP", "LABL", "IDFS", "LEXI", "LINE", "TEXT", "LINR", "TREE", "RUNS", "CTXT", "TOPC", "TOPV", "FINE",
        "LANG", "OMIT", "CALI", "POLI", "MANI", "NAME", "GOLD"
    };

    private ModelSections() {}

    /** Returns the oldest format version that has all of a model's sections, so that older releases can read it. */
    static int version(Model model) {
        if (model.pipeline().generation == Generation.NEWS_4
                || model.otherLanguages().isPresent()
                || !model.omittedRules().isEmpty()
                || model.recipe().vectorTable().isPresent()
                || extendedTopic(model).isPresent()) {
            return 4;
        }
        boolean layout = model.secondTrees()
                .filter(trees -> trees.columns().containsAll(LayoutColumns.NAMES))
                .isPresent();
        return layout || model.topicFilter().isPresent() || model.fineTuning().isPresent()
                ? 3
                : model.secondTrees().isPresent() ? 2 : 1;
    }

    private static Optional<TopicModel> extendedTopic(Model model) {
        return model.topicModel().filter(TopicModel::hasExtension);
    }

    static void write(Model model, DataOutputStream out) throws IOException {
        optional("VECS", out, model.recipe().vectorTable().filter(table -> !table.isBuiltIn()), (table, to) -> {
            byte[] bytes = table.toBytes();
            to.writeInt(bytes.length);
            to.write(bytes);
        });
        section("RECP", out, to -> to.writeText(model.recipe().toString()));
        section("LABL", out, to -> to.writeTexts(model.labels()));
        Knowledge knowledge = model.knowledge();
        optional("IDFS", out, knowledge.idf(), WeightSections::writeIdf);
        optional("LEXI", out, knowledge.lexicon(), MemorySections::writeLexicon);
        optional("LINE", out, knowledge.memory(), MemorySections::writeMemory);
        optional("TEXT", out, knowledge.scorer(), WeightSections::writeTextScores);
        if (model.scorer() instanceof LinearWeights weights) {
            section("LINR", out, to -> {
                to.writeByte(model.link().ordinal());
                WeightSections.writeWeights(weights, knowledge.idf(), true, to);
            });
        } else if (model.scorer() instanceof TreeScorer tree) {
            section("TREE", out, to -> {
                to.writeByte(model.link().ordinal());
                TreeSection.write(tree.trees().nodes(), to);
            });
            optional("RUNS", out, tree.smoothing(), (smoothing, to) -> {
                to.writeInt(smoothing.output());
                to.writeDouble(smoothing.step());
            });
            optional("CTXT", out, tree.second().map(Trees::nodes), TreeSection::write);
        }
        optional("TOPC", out, model.topicFilter(), TopicFilter::write);
        optional("TOPV", out, extendedTopic(model), TopicModel::writeExtension);
        optional("FINE", out, model.fineTuning(), FineTuning::write);
        optional("LANG", out, model.otherLanguages(), MarkupModel::writeSections);
        ModelContainer.writeOmitted(model.omittedRules(), out);
        section("CALI", out, to -> CalibrationSection.write(model.calibration(), to));
        section("POLI", out, to -> {
            to.writeText(model.policy().dropLabel());
            to.writeDouble(model.policy().review());
            to.writeDouble(model.policy().drop());
        });
        section("MANI", out, to -> ModelContainer.writeManifest(model.manifest(), to));
        section("NAME", out, to -> {
            to.writeInt(model.names().size());
            for (Map.Entry<Long, String> entry : model.names().entrySet()) {
                to.writeLong(entry.getKey());
                to.writeText(entry.getValue());
            }
        });
        section("GOLD", out, to -> {
            to.writeInt(model.selfChecks().size());
            for (SelfCheck check : model.selfChecks()) {
                to.writeText(check.text());
                for (double probability : check.probabilities()) {
                    to.writeDouble(probability);
                }
            }
        });
    }

    static Model read(ModelReader in) {
        Map<String, ModelReader> sections = ModelContainer.sections(in, List.of(TAGS));
        try {
            List<VectorTable> tables = sections.containsKey("VECS")
                    ? List.of(all(sections, "VECS", ModelSections::readVectors))
                    : List.of();
            FeatureRecipe recipe = FeatureRecipe.parse(all(sections, "RECP", from -> from.readText("recipe")), tables);
            List<String> labels = all(sections, "LABL", from -> from.readTexts("labels"));
            Knowledge knowledge = new Knowledge(
                    optional(sections, "IDFS", WeightSections::readIdf),
                    optional(sections, "LEXI", MemorySections::readLexicon),
                    optional(sections, "LINE", MemorySections::readMemory),
                    optional(sections, "TEXT", WeightSections::readTextScores));
            boolean trees = sections.containsKey("TREE");
            if (trees == sections.containsKey("LINR")) {
                throw new ModelFormatException("expected exactly one of the sections LINR and TREE");
            }
            Optional<RunSmoothing> smoothing = optional(
                    sections, "RUNS", from -> new RunSmoothing(from.readInt("output"), from.readDouble("step")));
            Optional<Trees> second = optional(sections, "CTXT", from -> new Trees(TreeSection.read(from)));
            if ((smoothing.isPresent() || second.isPresent()) && !trees) {
                throw new ModelFormatException(
                        "section " + (smoothing.isPresent() ? "RUNS" : "CTXT") + " without section TREE");
            }
            Link[] link = new Link[1];
            Scorer scorer = all(sections, trees ? "TREE" : "LINR", from -> {
                link[0] = Link.values()[from.readChoice(Link.values().length, "link")];
                return trees
                        ? new TreeScorer(new Trees(TreeSection.read(from)), smoothing, second)
                        : WeightSections.readWeights(from, knowledge.idf());
            });
            ModelMetadata metadata = new ModelMetadata(
                    all(sections, "CALI", CalibrationSection::read),
                    all(
                            sections,
                            "POLI",
                            from -> new DecisionPolicy(
                                    from.readText("drop label"), from.readDouble("review"), from.readDouble("drop"))),
                    all(sections, "MANI", ModelContainer::readManifest),
                    all(sections, "NAME", ModelSections::readNames),
                    all(sections, "GOLD", from -> readSelfChecks(from, labels.size())));
            ModelParts parts = new ModelParts(
                    recipe,
                    labels,
                    link[0],
                    scorer,
                    knowledge,
                    readTopic(sections),
                    optional(sections, "FINE", FineTuning::read).orElse(null),
                    optional(sections, "LANG", MarkupModel::readSections).orElse(null),
                    ModelContainer.readOmitted(sections));
            Model model = new Model(parts, metadata);
            Session session = new Session(model.pipeline());
            model.selfChecks().forEach(check -> check.verify(session.scoreOnly(check.text()), labels));
            return model;
        } catch (IllegalArgumentException e) {
            throw new ModelFormatException(String.valueOf(e.getMessage()), e);
        }
    }

    private static VectorTable readVectors(ModelReader from) {
        return VectorTable.parse(from.readBytes(from.readCount(1, "vector table"), "vector table"));
    }

    private static @Nullable TopicFilter readTopic(Map<String, ModelReader> sections) {
        return sections.containsKey("TOPV")
                ? all(sections, "TOPV", all(sections, "TOPC", TopicFilter::read)::readExtension)
                : optional(sections, "TOPC", TopicFilter::read).orElse(null);
    }

    private static SortedMap<Long, String> readNames(ModelReader from) {
        SortedMap<Long, String> names = new TreeMap<>();
        int count = from.readCount(12, "names");
        for (int i = 0; i < count; i++) {
            long key = from.readLongs(1, "name key")[0];
            names.put(key, from.readText("name"));
        }
        return names;
    }

    private static List<SelfCheck> readSelfChecks(ModelReader from, int labels) {
        List<SelfCheck> checks = new ArrayList<>();
        int count = from.readCount(4 + 8L * labels, "golden texts");
        for (int i = 0; i < count; i++) {
            String text = from.readText("golden text");
            double[] probabilities = from.readDoubles(labels, "golden probabilities");
            checks.add(new SelfCheck(text, Arrays.stream(probabilities).boxed().toList()));
        }
        return checks;
    }
}
