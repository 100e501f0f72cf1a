package org.parasift.classify.internal.parts.multilabel;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.MultiLabelModel;
import org.parasift.classify.Reason;
import org.parasift.classify.WordEffect;
import org.parasift.classify.internal.format.CalibrationSection;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.RecipeSections;
import org.parasift.classify.internal.format.SelfCheck;
import org.parasift.classify.internal.format.ThresholdSection;
import org.parasift.classify.internal.format.WeightSections;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.math.weights.LinearReasons;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.words.KeyWeights;
import org.parasift.classify.internal.parts.words.StrongestTerms;
import org.parasift.classify.internal.parts.words.StrongestTerms.Term;
import org.parasift.classify.internal.parts.words.WeightRanking;
import org.parasift.classify.internal.text.LabelList;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.pool.ScratchPool;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.recipe.TextTerms;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.text.ParagraphSplitter;

/** The contents of a multi-label model file. A label's score is its log-odds before calibration. Immutable and thread-safe. */
public final class MultiLabelModelImpl extends MultiLabelModel {
    private static final int FORMAT_VERSION = 5;
    private static final int FORMAT_VERSION_WITH_ENCODER = 9;
    private static final List<String> SECTIONS = List.of(
            ModelContainer.MULTI_LABEL, "ENCD", "VECS", "RECP", "LABL", "IDFS", "CALI", "THRS", "MANI", "STRG", "GOLD");

    private final Recipe recipe;
    private final Extractor extractor;
    private final Optional<IdfTable> idf;
    private final List<String> labels;
    private final SparseWeights weights;
    private final LabelRule rule;
    private final Calibration.Curve calibration;
    private final SortedMap<String, String> manifest;
    private final List<String> selfCheckTexts;
    private final Optional<StrongestTerms> strongest;
    private final ScratchPool<Scratch> scratch =
            new ScratchPool<>(() -> new Scratch(new AnalyzedPage(), new FeatureBuffer()));

    private record Scratch(AnalyzedPage page, FeatureBuffer features) {}

    /**
     * Creates a model.
     *
     * @param idf the inverse document frequencies, if the recipe uses them
     * @param labels the labels, sorted
     * @param calibration applies to the probability of every label
     * @param selfCheckTexts texts whose probabilities are stored in the file and verified when it is read
     * @throws IllegalArgumentException if the parts do not match
     */
    public MultiLabelModelImpl(
            Recipe recipe,
            Optional<IdfTable> idf,
            List<String> labels,
            SparseWeights weights,
            LabelRule rule,
            Calibration.Curve calibration,
            Map<String, String> manifest,
            List<String> selfCheckTexts) {
        if (labels.isEmpty() || !labels.equals(List.copyOf(new TreeSet<>(labels)))) {
            throw new IllegalArgumentException("labels " + labels + " (expected at least one, sorted, each once)");
        }
        if (weights.labels() != labels.size()) {
            throw new IllegalArgumentException("weights for " + weights.labels() + " labels, not " + labels.size());
        }
        if (recipe.weighting().idf() != idf.isPresent()) {
            throw new IllegalArgumentException("the recipe and the model disagree on idf weights");
        }
        this.recipe = recipe;
        this.extractor = recipe.compile(idf.map(Knowledge.NONE::with).orElse(Knowledge.NONE));
        this.idf = idf;
        this.labels = List.copyOf(labels);
        this.weights = weights;
        this.rule = rule;
        this.calibration = calibration;
        this.manifest = Collections.unmodifiableSortedMap(new TreeMap<>(manifest));
        // An encoder varies slightly by processor, and has a check of its own.
        this.selfCheckTexts = recipe.encoder().isPresent() ? List.of() : List.copyOf(selfCheckTexts);
        this.strongest = Optional.empty();
    }

    private MultiLabelModelImpl(MultiLabelModelImpl model, LabelRule rule, Optional<StrongestTerms> strongest) {
        this.recipe = model.recipe;
        this.extractor = model.extractor;
        this.idf = model.idf;
        this.labels = model.labels;
        this.weights = model.weights;
        this.rule = rule;
        this.calibration = model.calibration;
        this.manifest = model.manifest;
        this.selfCheckTexts = model.selfCheckTexts;
        this.strongest = strongest;
    }

    /** Returns the contents of a model that Parasift has read or trained. */
    public static MultiLabelModelImpl of(MultiLabelModel model) {
        if (model instanceof MultiLabelModelImpl own) {
            return own;
        }
        throw new IllegalArgumentException(model.getClass() + " is not a model of Parasift");
    }

    public Recipe recipe() {
        return recipe;
    }

    @Override
    public List<String> labels() {
        return labels;
    }

    public List<String> featureColumns() {
        return recipe.columnNames();
    }

    public LabelRule rule() {
        return rule;
    }

    @Override
    public String toString() {
        return "MultiLabelModel[labels: " + LabelList.of(labels) + "]";
    }

    @Override
    public double threshold() {
        return probability(rule.threshold());
    }

    public SortedMap<String, Double> thresholds() {
        return rule.fixed().byName(labels::get);
    }

    public MultiLabelModelImpl withThreshold(String label, double probability) {
        LabelRule changed = rule.withFixed(rule.fixed().with(LabelList.indexOf(label, labels), probability));
        return new MultiLabelModelImpl(this, changed, strongest);
    }

    public List<WordEffect> strongestWords(String label) {
        return StrongestTerms.words(strongestTerms(label));
    }

    /** Returns the {@link #strongestWords} among the other terms that speak for a label. */
    public List<Term> strongestTerms(String label) {
        int index = LabelList.indexOf(label, labels);
        return strongest
                .map(stored -> stored.byLabel().get(index))
                .orElseGet(() -> new WeightRanking(extractor, weights, Map.of()).of(index));
    }

    public MultiLabelModelImpl withStrongestTerms(StrongestTerms terms) {
        return new MultiLabelModelImpl(this, rule, Optional.of(terms));
    }

    public Extractor extractor() {
        return extractor;
    }

    public KeyWeights weights() {
        return weights;
    }

    @Override
    public boolean predictsAtLeastOneLabel() {
        return rule.atLeastOne();
    }

    @Override
    public SortedMap<String, String> manifest() {
        return manifest;
    }

    /** Returns the score of each label for a text without columns. */
    public double[] scores(String text) {
        return scores(text, Map::of);
    }

    /** Returns the score of each label for a text. Its columns are requested only if the model has feature columns. */
    public double[] scores(String text, Supplier<Map<String, String>> columns) {
        return withFeatures(text, cells(columns), open -> weights.scores(open.features()));
    }

    private Map<String, String> cells(Supplier<Map<String, String>> columns) {
        return recipe.featureColumns().map(own -> own.select(columns.get())).orElse(Map.of());
    }

    /** Converts a label's score to its calibrated probability. */
    public double probability(double score) {
        return calibration.apply(Logistic.of(score));
    }

    /** Returns the indices of the predicted labels. A text without a known feature gets none. */
    public int[] select(double[] scores) {
        boolean noEvidence = weights.size() > 0 && weights.areBiases(scores);
        return noEvidence ? new int[0] : rule.select(scores, this::probability);
    }

    /** Returns the terms that sum exactly to one label's score, starting with the bias. */
    public List<Reason> reasons(String text, Supplier<Map<String, String>> columns, int label) {
        return withFeatures(text, cells(columns), open -> {
            double score = weights.scores(open.features())[label];
            TextTerms terms = new TextTerms(extractor, open.page(), 0, weights::has);
            return LinearReasons.of(terms, weights.bias(label), weights.of(label), score);
        });
    }

    /** Passes on the features of a text, which are valid during the call. */
    private <T> T withFeatures(String text, Map<String, String> cells, Function<Scratch, T> reader) {
        return scratch.use(own -> {
            own.page().open(ParagraphSplitter.trim(text), extractor.tokenizer());
            own.page().setCells(cells);
            extractor.extract(own.page(), 0, own.features());
            return reader.apply(own);
        });
    }

    @Override
    public void write(OutputStream out) throws IOException {
        ModelContainer.write(formatVersion(), this::writeSections, out);
    }

    /** Returns the oldest format version that has all sections. */
    private int formatVersion() {
        if (strongest.isPresent()) {
            return StrongestTerms.VERSION;
        }
        if (!rule.fixed().isEmpty()) {
            return ThresholdSection.VERSION;
        }
        return Math.max(
                recipe.formatVersion(), recipe.encoder().isPresent() ? FORMAT_VERSION_WITH_ENCODER : FORMAT_VERSION);
    }

    private void writeSections(ModelWriter file) throws IOException {
        file.section(ModelContainer.MULTI_LABEL, to -> {
            to.writeDouble(rule.threshold());
            to.writeBoolean(rule.atLeastOne());
            weights.write(to);
        });
        RecipeSections.write(recipe(), file);
        file.section("LABL", to -> to.writeTexts(labels));
        file.optional("IDFS", idf, WeightSections::writeIdf);
        file.section("CALI", to -> CalibrationSection.write(calibration, to));
        ThresholdSection.write(rule.fixed(), file);
        file.section("MANI", to -> to.writeMap(manifest, to::writeText, to::writeText));
        if (strongest.isPresent()) {
            strongest.get().write(file);
        }
        file.section(
                "GOLD",
                to -> to.writeAll(
                        selfCheckTexts,
                        text -> SelfCheck.of(text, probabilities(text)).write(to)));
    }

    /** Reads a model, and throws {@link ModelFormatException} if the bytes are not one that this version can use. */
    public static MultiLabelModelImpl read(byte[] bytes) {
        ModelReader in = ModelContainer.open(bytes);
        if (!ModelContainer.isMultiLabel(bytes)) {
            throw new ModelFormatException("not a multi-label model (in Java, use ParagraphClassifier)");
        }
        try {
            return readSections(new ModelContainer(in, SECTIONS));
        } catch (IllegalArgumentException e) {
            throw new ModelFormatException(String.valueOf(e.getMessage()), e);
        }
    }

    private static MultiLabelModelImpl readSections(ModelContainer file) {
        record Scoring(LabelRule rule, SparseWeights weights) {}
        Scoring scoring = file.required(ModelContainer.MULTI_LABEL, from -> {
            LabelRule rule = new LabelRule(from.readDouble("threshold"), from.readChoice(2, "minimum of labels") == 1);
            return new Scoring(rule, SparseWeights.read(from));
        });
        List<String> labels = file.required("LABL", from -> from.readTexts("labels"));
        List<SelfCheck> checks = file.required("GOLD", from -> SelfCheck.readAll(from, labels.size()));
        if (!(file.required("CALI", CalibrationSection::read) instanceof Calibration.Curve calibration)) {
            throw new ModelFormatException("one calibration curve per label (expected one for all labels)");
        }
        MultiLabelModelImpl model = new MultiLabelModelImpl(
                RecipeSections.read(file),
                file.optional("IDFS", WeightSections::readIdf),
                labels,
                scoring.weights(),
                scoring.rule().withFixed(ThresholdSection.read(file, labels.size())),
                calibration,
                file.required("MANI", ModelContainer::readManifest),
                checks.stream().map(SelfCheck::text).toList());
        checks.forEach(check -> check.verify(model.probabilities(check.text()), labels));
        return StrongestTerms.read(file, labels.size())
                .map(model::withStrongestTerms)
                .orElse(model);
    }

    private double[] probabilities(String text) {
        double[] scores = withFeatures(text, Map.of(), open -> weights.scores(open.features()));
        return Arrays.stream(scores).map(this::probability).toArray();
    }
}
