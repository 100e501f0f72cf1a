package org.parasift.train.internal.fit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.parts.multilabel.LabelWeights;
import org.parasift.classify.internal.parts.multilabel.SparseWeights;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.parasift.train.internal.solver.LinearFit;
import org.parasift.train.internal.solver.SvmProblem;
import org.parasift.train.internal.solver.SvmSolver;

/**
 * Trains one binary classifier per label, each against all other texts (one-vs-rest). The features are extracted once and
 * shared by all labels and folds. An SVM fits all of them together; any other trainer runs once for each.
 */
public final class BinaryRelevance {
    private static final List<String> NO_YES = List.of("no", "yes");

    /** Rarer features are ignored, which bounds the size of the model and the work per label. */
    private static final int MAX_FEATURES = 300_000;

    /** The weights that all labels keep together, at three bytes each. */
    private static final int WEIGHT_BUDGET = 4_000_000;

    private static final int MIN_WEIGHTS_PER_LABEL = 1_000;

    /** The score of a label that all training texts have; the opposite if none has it. */
    private static final double CERTAIN = 10;

    private final List<String> labels;
    private final Recipe recipe;
    private final int texts;
    private final int weightBudget;

    /** The texts, followed by the names of the labels if the recipe has vectors. */
    private final List<Example> examples = new ArrayList<>();

    /** The examples that have each label. */
    private final BitSet[] positives;

    private final FeatureMatrix counts;

    /**
     * The uncalibrated models of all labels.
     *
     * @param keys the key of each feature that {@code perLabel} refers to
     * @param provenance manifest entries that describe the Tribuo trainer
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Fit(
            long[] keys, Optional<IdfTable> idf, List<LabelWeights> perLabel, SortedMap<String, String> provenance) {}

    /**
     * The result of a cross-validation.
     *
     * @param heldOut by text and label, the score without the text's fold; infinite if the other folds cannot train the label
     * @param onAll gives the fit on all texts
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Validated(float[][] heldOut, Supplier<Fit> onAll) {}

    /** Extracts the features of all texts that a model {@linkplain CommonFeatures may store}. */
    public BinaryRelevance(MultiLabelCorpus corpus, Recipe recipe) {
        this(corpus.labels(), corpus.texts().counted(), corpus::labels, recipe, WEIGHT_BUDGET, true);
    }

    /**
     * Extracts all features, also rare ones, of public texts.
     *
     * @param labels all labels, sorted
     * @param labelsOfRow returns the labels of the row with an index, which may be none
     * @param weightBudget the weights that all labels keep together
     */
    public BinaryRelevance(
            List<String> labels,
            List<Example> rows,
            IntFunction<List<String>> labelsOfRow,
            Recipe recipe,
            int weightBudget) {
        this(labels, rows, labelsOfRow, recipe, weightBudget, false);
    }

    private BinaryRelevance(
            List<String> labels,
            List<Example> rows,
            IntFunction<List<String>> labelsOfRow,
            Recipe recipe,
            int weightBudget,
            boolean isPrivate) {
        this.labels = labels;
        this.recipe = recipe;
        this.texts = rows.size();
        this.weightBudget = weightBudget;
        this.positives = new BitSet[labels.size()];
        Arrays.setAll(positives, label -> new BitSet());
        for (int i = 0; i < rows.size(); i++) {
            add(rows.get(i), labelsOfRow.apply(i));
        }
        for (Example name : ExtractedRows.nameRows(labels, recipe)) {
            add(name, List.of(name.label()));
        }
        FeatureMatrix all = isPrivate
                ? MatrixExtractor.storableCounts(examples, NO_YES, recipe)
                : MatrixExtractor.counts(examples, NO_YES, recipe);
        this.counts = all.mostFrequentColumns(MAX_FEATURES);
    }

    private void add(Example row, List<String> ownLabels) {
        for (String label : ownLabels) {
            positives[Collections.binarySearch(labels, label)].set(examples.size());
        }
        examples.add(row.withLabel(NO_YES.getFirst(), row.kind(), row.sure()));
    }

    /** Returns whether a trainer gives linear models, which is required. */
    public static boolean supports(TrainerSpec trainer) {
        return !(trainer instanceof TrainerSpec.Tribuo(TrainerConfig config))
                || TribuoExport.isLinear(config.prototype());
    }

    /** Trains on all texts. */
    public Fit fit(TrainerSpec trainer, long seed) {
        return crossValidate(new int[0], 0, trainer, seed, _ -> {}).onAll().get();
    }

    /**
     * Scores each text by a fit without its fold.
     *
     * @param progress receives the percentage of the work that is done
     */
    public Validated crossValidate(int[] foldOfText, int folds, TrainerSpec trainer, long seed, IntConsumer progress) {
        int[] foldOfRow = new int[examples.size()];
        Arrays.fill(foldOfRow, SvmProblem.NO_FOLD);
        System.arraycopy(foldOfText, 0, foldOfRow, 0, foldOfText.length);
        Validated validated = LinearTrainer.asSvm(trainer)
                .map(svm -> together(foldOfRow, folds, svm, seed, progress))
                .orElseGet(() -> foldByFold(foldOfRow, folds, trainer, seed, progress));
        markConstants(validated.heldOut, foldOfRow, folds);
        return validated;
    }

    private Validated together(int[] foldOfRow, int folds, TrainerSpec.LibLinear svm, long seed, IntConsumer progress) {
        MatrixExtractor.Extracted extracted = MatrixExtractor.weigh(counts, recipe);
        FeatureMatrix rows = extracted.rows();
        LabelWeights[] perLabel = new LabelWeights[labels.size()];
        SvmProblem problem =
                new SvmProblem(LinearTrainer.problem(svm), rows, List.of(positives), foldOfRow, folds, null, seed);
        float[][] heldOut = SvmSolver.solve(
                problem,
                false,
                (_, label, weights) -> perLabel[label] = constant(positives[label].cardinality(), rows)
                        .orElseGet(() -> quantize(column -> weights[column], rows)),
                done -> progress.accept(100 * done / labels.size()));
        Fit fit = new Fit(rows.keys(), extracted.idf(), List.of(perLabel), LinearTrainer.provenance(svm, rows, seed));
        return new Validated(heldOut, () -> fit);
    }

    private Validated foldByFold(int[] foldOfRow, int folds, TrainerSpec trainer, long seed, IntConsumer progress) {
        float[][] heldOut = new float[texts][labels.size()];
        for (int next = 0; next < folds; next++) {
            int fold = next;
            progress.accept(100 * fold / folds);
            IntFunction<double[]> scorer = scorer(fit(text -> foldOfRow[text] != fold, trainer, seed));
            IntStream.range(0, texts)
                    .parallel()
                    .filter(text -> foldOfRow[text] == fold)
                    .forEach(text -> {
                        double[] scores = scorer.apply(text);
                        for (int label = 0; label < scores.length; label++) {
                            heldOut[text][label] = (float) scores[label];
                        }
                    });
        }
        return new Validated(heldOut, () -> fit(_ -> true, trainer, seed));
    }

    /** Gives a label an infinite score, which calibration ignores, in the folds whose training rows all have it or all lack it. */
    private void markConstants(float[][] heldOut, int[] foldOfRow, int folds) {
        for (int next = 0; next < folds; next++) {
            int fold = next;
            int[] own = IntStream.range(0, texts)
                    .filter(text -> foldOfRow[text] == fold)
                    .toArray();
            for (int label = 0; label < positives.length; label++) {
                long yes = positives[label].stream()
                        .filter(row -> foldOfRow[row] != fold)
                        .count();
                if (yes == 0 || yes == foldOfRow.length - own.length) {
                    for (int text : own) {
                        heldOut[text][label] = yes == 0 ? Float.NEGATIVE_INFINITY : Float.POSITIVE_INFINITY;
                    }
                }
            }
        }
    }

    /** Trains on the texts with the selected indices. The labels are trained in parallel, with the same result. */
    private Fit fit(IntPredicate selected, TrainerSpec trainer, long seed) {

        int[] chosen = IntStream.range(0, examples.size())
                .filter(row -> row >= texts || selected.test(row))
                .toArray();
        MatrixExtractor.Extracted extracted = MatrixExtractor.weigh(counts.part(chosen, NO_YES), recipe);
        FeatureMatrix rows = extracted.rows();
        Function<FeatureMatrix, LinearTrainer.Trained> training = LinearTrainer.forLabellings(trainer, rows, seed);
        Map<String, String> provenance = new ConcurrentHashMap<>();
        List<LabelWeights> perLabel = IntStream.range(0, labels.size())
                .parallel()
                .mapToObj(label -> {
                    int[] answers = Arrays.stream(chosen)
                            .map(row -> positives[label].get(row) ? 1 : 0)
                            .toArray();
                    return fitLabel(rows.labelled(NO_YES, answers), training, provenance);
                })
                .toList();
        return new Fit(rows.keys(), extracted.idf(), perLabel, new TreeMap<>(provenance));
    }

    /**
     * Returns a function from the index of a text to its score for each label. It gives the scores of the stored model, from the
     * features that are already extracted. Thread-safe.
     */
    private IntFunction<double[]> scorer(Fit fit) {
        SparseWeights weights = SparseWeights.of(fit.keys(), fit.perLabel());
        IntFunction<FeatureBuffer> features = MatrixExtractor.weighted(counts, recipe, fit.idf());
        return text -> weights.scores(features.apply(text));
    }

    private LabelWeights fitLabel(
            FeatureMatrix rows,
            Function<FeatureMatrix, LinearTrainer.Trained> training,
            Map<String, String> provenance) {
        return constant(rows.support()[1], rows).orElseGet(() -> {
            LinearTrainer.Trained trained = training.apply(rows);
            provenance.putAll(trained.provenance()); // the same for every label
            return quantize(column -> weightForYes(trained.fit(), column), rows);
        });
    }

    /** Returns the model of a label if all rows have it, or none. */
    private static Optional<LabelWeights> constant(int yes, FeatureMatrix rows) {
        return yes == 0 || yes == rows.size()
                ? Optional.of(LabelWeights.constant(yes == 0 ? -CERTAIN : CERTAIN))
                : Optional.empty();
    }

    /** Takes the weights by column, followed by the bias. */
    private LabelWeights quantize(IntToDoubleFunction weightOf, FeatureMatrix rows) {
        double[] weights = new double[rows.columns()];
        Arrays.setAll(weights, weightOf);
        int maxWeights = Math.max(MIN_WEIGHTS_PER_LABEL, weightBudget / labels.size());
        return LabelWeights.quantize(weightOf.applyAsDouble(rows.columns()), weights, maxWeights);
    }

    /** The two scores of a one-vs-rest fit are opposite, so their difference is twice the margin. */
    private static double weightForYes(LinearFit fit, int column) {
        double difference = fit.weight(column, 1) - fit.weight(column, 0);
        return fit.link() == Link.SOFTMAX ? difference : difference / 2;
    }
}
