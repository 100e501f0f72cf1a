package org.parasift.classify.internal.model.file;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.format.CalibrationSection;
import org.parasift.classify.internal.format.MemorySections;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.RecipeSections;
import org.parasift.classify.internal.format.SelfCheck;
import org.parasift.classify.internal.format.TemplateSection;
import org.parasift.classify.internal.format.TreeSection;
import org.parasift.classify.internal.format.WeightSections;
import org.parasift.classify.internal.legacy.TreeModels;
import org.parasift.classify.internal.legacy.TreeScorer;
import org.parasift.classify.internal.legacy.columns.LayoutColumns;
import org.parasift.classify.internal.math.tree.Ensemble;
import org.parasift.classify.internal.math.tree.RunSmoothing;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.FineTuning;
import org.parasift.classify.internal.model.LabelRules;
import org.parasift.classify.internal.model.MarkupModel;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelMetadata;
import org.parasift.classify.internal.model.ModelOptions;
import org.parasift.classify.internal.model.ModelParts;
import org.parasift.classify.internal.model.SegmentModel;
import org.parasift.classify.internal.model.TextScores;
import org.parasift.classify.internal.model.TopicFilter;
import org.parasift.classify.internal.model.TopicModel;
import org.parasift.classify.internal.parts.language.LearnedDetector;
import org.parasift.classify.internal.parts.network.NetworkSection;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.template.PageTuning;
import org.parasift.classify.internal.parts.unrelated.Regressions;
import org.parasift.classify.internal.parts.unrelated.SingleTextModel;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;
import org.parasift.classify.internal.parts.unrelated.UnrelatedTuning;
import org.parasift.classify.internal.parts.unrelated.WordingModel;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.pipeline.score.Generation;
import org.parasift.classify.internal.pipeline.score.LinearScorer;
import org.parasift.classify.internal.pipeline.score.NetworkScorer;
import org.parasift.classify.internal.pipeline.score.Scorer;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.FeatureRecipe;

/** Reads and writes the sections of a model file. */
public final class ModelSections {
    private static final String[] TAGS = {
        "ENCD", "VECS", "RECP", "LABL", "IDFS", "LEXI", "LINE", "TEXT", "LINR", "TREE", "RUNS", "CTXT", "NETW", "TOPC",
        "TOPV", "FINE", "LANG", "LGID", "SEGM", "UNRL", "UNRT", "UNRO", "WORD", "SNGL", "PAGE", "PASS", "OMIT", "TMPL",
        "CALI", "POLI", "RULE", "ALIA", "MANI", "NAME", "GOLD"
    };

    private ModelSections() {}

    /** Returns the oldest format version that has all of a model's sections, so that older releases can read it. */
    public static int version(Model any) {
        ModelImpl model = ModelImpl.of(any);
        if (!model.labelNames().isStandard()
                || model.unrelated().flatMap(UnrelatedModel::wording).isPresent()) {
            return 10;
        }
        if (model.recipe().encoder().isPresent()
                || model.singleTexts().isPresent()
                || model.pageTuning().isPresent()
                || !model.passSettings().isDefault()
                || model.unrelated().flatMap(UnrelatedModel::otherLanguages).isPresent()
                || labelRules(model).isPresent()) {
            return 9;
        }
        if (model.pipeline().generation().isNetwork()) {
            return model.removesUnrelated() ? 8 : 7;
        }
        if (model.segmentModel()
                .filter(segments -> TreeModels.dividesFirst(segments.segmenter()))
                .isPresent()) {
            return 6;
        }
        if (!model.templates().isEmpty()
                || model.languageIdModel().isPresent()
                || model.segmentModel().isPresent()
                || model.otherLanguages()
                        .filter(lines -> lines.formatVersion() == 5)
                        .isPresent()) {
            return 5;
        }
        if (model.pipeline().generation() == Generation.NEWS_4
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

    private static Optional<LabelRules> labelRules(ModelImpl model) {
        return Optional.of(model.labelRules()).filter(rules -> !rules.equals(LabelRules.NONE));
    }

    private static Optional<TopicModel> extendedTopic(ModelImpl model) {
        return model.topicModel().filter(TopicModel::hasExtension);
    }

    private static void writeSections(ModelImpl named, ModelWriter out) throws IOException {
        ModelImpl model = named.withLabelNames(LabelNames.STANDARD);
        RecipeSections.write(model.recipe(), out);
        out.section("LABL", to -> to.writeTexts(model.labels()));
        Knowledge knowledge = model.knowledge();
        out.optional("IDFS", knowledge.idf(), WeightSections::writeIdf);
        out.optional("LEXI", knowledge.lexicon(), MemorySections::writeLexicon);
        out.optional("LINE", knowledge.memory(), MemorySections::writeMemory);
        out.optional("TEXT", knowledge.scorer(), TextScores::write);
        if (model.scorer() instanceof LinearScorer linear) {
            out.section("LINR", to -> {
                to.writeByte(model.link().ordinal());
                WeightSections.writeWeights(linear.weights(), knowledge.idf(), true, to);
            });
        } else if (model.scorer() instanceof TreeScorer tree) {
            out.section("TREE", to -> {
                to.writeByte(model.link().ordinal());
                TreeSection.write(tree.trees().nodes(), to);
            });
            out.optional("RUNS", tree.smoothing(), (smoothing, to) -> {
                to.writeInt(smoothing.output());
                to.writeDouble(smoothing.step());
            });
            out.optional("CTXT", tree.second().map(Ensemble::nodes), TreeSection::write);
        } else if (model.scorer() instanceof NetworkScorer network) {
            out.section("NETW", to -> {
                to.writeInt(Generation.NETWORKS.indexOf(network.generation()) + 1);
                to.writeBoolean(network.cleansOtherLanguages());
                NetworkSection.write(network.network(), to);
            });
        }
        out.optional("TOPC", model.topicFilter(), TopicFilter::write);
        out.optional("TOPV", extendedTopic(model), TopicModel::writeExtension);
        out.optional("FINE", model.fineTuning(), FineTuning::write);
        out.optional("LANG", model.otherLanguages(), MarkupModel::writeSections);
        out.optional("LGID", model.languageDetector(), LearnedDetector::write);
        out.optional("SEGM", model.segmentModel().map(SegmentModel::segmenter), Segmenter::write);
        out.optional("UNRL", model.unrelated(), UnrelatedModel::write);
        out.optional("UNRT", model.unrelated().flatMap(UnrelatedModel::tuning), UnrelatedTuning::write);
        out.optional("UNRO", model.unrelated().flatMap(UnrelatedModel::otherLanguages), Regressions::write);
        out.optional("WORD", model.unrelated().flatMap(UnrelatedModel::wording), WordingModel::write);
        out.optional("SNGL", model.singleTexts(), SingleTextModel::write);
        out.optional("PAGE", model.pageTuning(), PageTuning::write);
        if (!model.passSettings().isDefault()) {
            out.section("PASS", model.passSettings()::write);
        }
        ModelContainer.writeOmitted(model.omittedRules(), out);
        if (!model.templates().isEmpty()) {
            out.section("TMPL", to -> TemplateSection.write(model.templates().list(), to));
        }
        out.section("CALI", to -> CalibrationSection.write(model.calibration(), to));
        out.section("POLI", to -> {
            to.writeText(model.policy().dropLabel());
            to.writeDouble(model.policy().review());
            to.writeDouble(model.policy().drop());
        });
        out.optional("RULE", labelRules(model), LabelRules::write);
        if (!named.labelNames().isStandard()) {
            out.section("ALIA", to -> {
                to.writeText(named.labelNames().story());
                to.writeText(named.labelNames().spam());
            });
        }
        out.section("MANI", to -> to.writeMap(model.manifest(), to::writeText, to::writeText));
        out.section("NAME", to -> to.writeMap(model.names(), to::writeLong, to::writeText));
        out.section("GOLD", to -> to.writeAll(currentSelfChecks(model), check -> check.write(to)));
    }

    /** Scores the texts of the self-checks again, because the model may have changed since they were recorded. */
    private static List<SelfCheck> currentSelfChecks(ModelImpl model) {
        if (model.selfChecks().isEmpty()) {
            return List.of();
        }
        Analyzer analyzer = model.pipeline().analyzer();
        return model.selfChecks().stream()
                .map(check -> check.updated(analyzer.selfCheck(check.text())))
                .toList();
    }

    /** Writes the whole file of a model. */
    public static void write(Model model, OutputStream out) throws IOException {
        ModelImpl own = ModelImpl.of(model);
        ModelContainer.write(version(own), to -> writeSections(own, to), out);
    }

    public static byte[] bytes(Model model) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            write(model, bytes);
        } catch (IOException e) {
            throw new IllegalStateException("writing into memory", e);
        }
        return bytes.toByteArray();
    }

    /** Reads the whole file of a model. */
    public static ModelImpl parse(byte[] bytes) {
        return read(ModelContainer.open(bytes));
    }

    /** Reads a model and verifies its self-checks. */
    static ModelImpl read(ModelReader in) {
        ModelImpl model = readUnverified(in);
        try {
            Analyzer analyzer = model.pipeline().analyzer();
            model.selfChecks()
                    .forEach(check -> check.verify(
                            analyzer.selfCheck(check.text()), model.labelNames().reordered(model.labels())));
            return model;
        } catch (IllegalArgumentException e) {
            throw new ModelFormatException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Reads a model that the build has validated. Its optional parts are decoded on first use. */
    public static ModelImpl readTrusted(ModelReader in) {
        return readUnverified(in.trusted());
    }

    private static ModelImpl readUnverified(ModelReader in) {
        ModelContainer file = new ModelContainer(in, List.of(TAGS));
        try {
            FeatureRecipe recipe = RecipeSections.read(file);
            List<String> labels = file.required("LABL", from -> from.readTexts("labels"));
            Knowledge knowledge = new Knowledge(
                    file.optional("IDFS", WeightSections::readIdf),
                    file.optional("LEXI", MemorySections::readLexicon),
                    file.optional("LINE", MemorySections::readMemory),
                    file.optional("TEXT", TextScores::read));
            boolean trees = file.has("TREE");
            if (Stream.of("LINR", "TREE", "NETW").filter(file::has).count() != 1) {
                throw new ModelFormatException("expected exactly one of the sections LINR, TREE and NETW");
            }
            Optional<RunSmoothing> smoothing =
                    file.optional("RUNS", from -> new RunSmoothing(from.readInt("output"), from.readDouble("step")));
            Optional<Ensemble> second = file.optional("CTXT", TreeSection::readEnsemble);
            if ((smoothing.isPresent() || second.isPresent()) && !trees) {
                throw new ModelFormatException(
                        "section " + (smoothing.isPresent() ? "RUNS" : "CTXT") + " without section TREE");
            }
            Link[] link = {Link.EITHER};
            Scorer scorer = file.optional("NETW", ModelSections::readNetwork)
                    .orElseGet(() -> file.<Scorer>required(trees ? "TREE" : "LINR", from -> {
                        link[0] = Link.values()[from.readChoice(Link.values().length, "link")];
                        if (trees) {
                            return new TreeScorer(TreeSection.readEnsemble(from), smoothing, second);
                        }
                        return new LinearScorer(WeightSections.readWeights(from, knowledge.idf()));
                    }));
            ModelMetadata metadata = readMetadata(file, labels.size());
            ModelParts parts = new ModelParts(
                    recipe,
                    labels,
                    link[0],
                    scorer,
                    knowledge,
                    readTopic(file),
                    file.optional("FINE", FineTuning::read).orElse(null),
                    file.optional("LANG", from -> from.defer(ModelReader::skipRest, MarkupModel::readSections))
                            .orElse(null),
                    file.omitted(),
                    file.optional("TMPL", TemplateSection::read)
                            .map(SiteTemplates::of)
                            .orElse(SiteTemplates.NONE),
                    file.optional("LGID", LearnedDetector::read).orElse(null),
                    file.optional("SEGM", Segmenter::read)
                            .map(SegmentModel::new)
                            .orElse(null),
                    readUnrelated(file),
                    file.optional("SNGL", SingleTextModel::read).orElse(null),
                    file.optional("PAGE", PageTuning::read).orElse(null),
                    file.optional("PASS", PassSettings::read).orElse(PassSettings.DEFAULT));
            return new ModelImpl(parts, metadata);
        } catch (IllegalArgumentException e) {
            throw new ModelFormatException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Scorer readNetwork(ModelReader from) {
        int generation = from.readInt("network generation");
        if (generation < 1 || generation > Generation.NETWORKS.size()) {
            throw new ModelFormatException("network generation " + generation + " is unknown to this version");
        }
        boolean cleansOtherLanguages = from.readChoice(2, "network languages") == 1;
        return new NetworkScorer(
                NetworkSection.read(from), cleansOtherLanguages, Generation.NETWORKS.get(generation - 1));
    }

    private static ModelMetadata readMetadata(ModelContainer file, int labels) {
        Calibration calibration = file.required("CALI", CalibrationSection::read);
        DecisionPolicy policy = file.required("POLI", ModelSections::readPolicy);
        SortedMap<String, String> manifest = file.required("MANI", ModelContainer::readManifest);
        return new ModelMetadata(
                calibration,
                policy,
                ModelOptions.NONE.updatedFrom(manifest),
                manifest,
                file.required("NAME", ModelSections::readNames),
                file.required("GOLD", from -> SelfCheck.readAll(from, labels)),
                file.optional("RULE", LabelRules::read).orElse(LabelRules.NONE),
                file.optional("ALIA", ModelSections::readLabelNames).orElse(LabelNames.STANDARD));
    }

    private static LabelNames readLabelNames(ModelReader from) {
        return new LabelNames(from.readText("name of on-topic"), from.readText("name of spam"));
    }

    private static DecisionPolicy readPolicy(ModelReader from) {
        return new DecisionPolicy(from.readText("drop label"), from.readDouble("review"), from.readDouble("drop"));
    }

    private static @Nullable TopicFilter readTopic(ModelContainer file) {
        return file.has("TOPV")
                ? file.required("TOPV", file.required("TOPC", TopicFilter::read)::readExtension)
                : file.optional("TOPC", TopicFilter::read).orElse(null);
    }

    private static @Nullable UnrelatedModel readUnrelated(ModelContainer file) {
        if (Stream.of("UNRL", "UNRT", "UNRO", "WORD").noneMatch(file::has)) {
            return null;
        }
        Optional<Regressions> otherLanguages = file.optional("UNRO", Regressions::read);
        Optional<UnrelatedTuning> tuning = file.optional("UNRT", UnrelatedTuning::read);
        Optional<WordingModel> wording = file.optional("WORD", WordingModel::read);
        return file.required("UNRL", from -> UnrelatedModel.read(from, otherLanguages, tuning, wording));
    }

    private static SortedMap<Long, String> readNames(ModelReader from) {
        return from.readMap(12, "names", () -> from.readLongs(1, "name key")[0], () -> from.readText("name"));
    }
}
