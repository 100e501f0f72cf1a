package org.parasift.classify;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
        writeOmitted(model.omittedRules(), out);
        section("CALI", out, to -> CalibrationSection.write(model.calibration(), to));
        section("POLI", out, to -> {
            to.writeText(model.policy().dropLabel());
            to.writeDouble(model.policy().review());
            to.writeDouble(model.policy().drop());
        });
        section("MANI", out, to -> writeManifest(model.manifest(), to));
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
        Map<String, ModelReader> sections = sections(in, List.of(TAGS));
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
                    all(sections, "MANI", ModelSections::readManifest),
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
                    readOmitted(sections));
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

    /** Splits a file into its sections, which must appear in the order of the given tags. */
    static Map<String, ModelReader> sections(ModelReader in, List<String> tags) {
        Map<String, ModelReader> sections = new LinkedHashMap<>();
        int at = -1;
        while (in.hasMore()) {
            StringBuilder tag = new StringBuilder();
            for (int i = 0; i < 4; i++) {
                tag.append((char) in.readByte("section tag"));
            }
            String name = tag.toString();
            int place = tags.indexOf(name);
            if (place < 0 && name.equals("MRK1")) {
                throw new ModelFormatException("this is a markup model (use --markup-model)");
            }
            if (place <= at) {
                throw new ModelFormatException("section '" + name + "' "
                        + (place < 0 ? "is unknown to this version" : "is repeated or out of order"));
            }
            at = place;
            sections.put(name, in.slice(in.readInt("size of section " + name), "section " + name));
        }
        return sections;
    }

    static void writeOmitted(Set<FixedRule> rules, DataOutputStream out) throws IOException {
        optional("OMIT", out, Optional.of(rules).filter(some -> !some.isEmpty()), FixedRule::write);
    }

    static Set<FixedRule> readOmitted(Map<String, ModelReader> sections) {
        return optional(sections, "OMIT", FixedRule::read).orElse(Set.of());
    }

    static void writeManifest(SortedMap<String, String> manifest, ModelWriter to) throws IOException {
        to.writeInt(manifest.size());
        for (Map.Entry<String, String> entry : manifest.entrySet()) {
            to.writeText(entry.getKey());
            to.writeText(entry.getValue());
        }
    }

    static SortedMap<String, String> readManifest(ModelReader from) {
        SortedMap<String, String> manifest = new TreeMap<>();
        int count = from.readCount(8, "manifest");
        for (int i = 0; i < count; i++) {
            manifest.put(from.readText("manifest key"), from.readText("manifest value"));
        }
        return manifest;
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

    private static <T> Optional<T> optional(Map<String, ModelReader> sections, String tag, Reader<T> reader) {
        return sections.containsKey(tag) ? Optional.of(all(sections, tag, reader)) : Optional.empty();
    }

    /** Reads a section and verifies that no bytes remain. */
    static <T> T all(Map<String, ModelReader> sections, String tag, Reader<T> reader) {
        ModelReader from = sections.get(tag);
        if (from == null) {
            throw new ModelFormatException("section " + tag + " is missing");
        }
        T read = reader.read(from);
        from.end("section " + tag);
        return read;
    }

    interface Reader<T> {
        T read(ModelReader from);
    }

    interface Writer {
        void write(ModelWriter to) throws IOException;
    }

    private interface PartWriter<T> {
        void write(T part, ModelWriter to) throws IOException;
    }

    private static <T> void optional(String tag, DataOutputStream out, Optional<T> part, PartWriter<T> writer)
            throws IOException {
        if (part.isPresent()) {
            section(tag, out, to -> writer.write(part.get(), to));
        }
    }

    static void section(String tag, DataOutputStream out, Writer writer) throws IOException {
        ChunkedBuffer bytes = new ChunkedBuffer();
        try (ModelWriter to = new ModelWriter(bytes)) {
            writer.write(to);
        }
        out.write(tag.getBytes(StandardCharsets.US_ASCII));
        out.writeInt(bytes.size());
        bytes.writeTo(out);
    }
}
