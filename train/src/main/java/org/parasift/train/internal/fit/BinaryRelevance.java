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
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.parts.multilabel.LabelWeights;
import org.parasift.classify.internal.parts.multilabel.SparseWeights;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.parasift.train.internal.solver.LinearFit;

/**
 * Trains one binary classifier per label, each against all other texts (one-vs-rest), through Tribuo's {@code
 * Trainer.train}. The features are extracted once and shared by all labels and folds.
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

    /** Extracts the features of all texts. */
    public BinaryRelevance(MultiLabelCorpus corpus, Recipe recipe) {
        this(corpus.labels(), corpus.texts().counted(), corpus::labels, recipe, WEIGHT_BUDGET);
    }

    /**
     * Extracts the features of rows that are not in a corpus.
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
        this.counts = MatrixExtractor.counts(examples, NO_YES, recipe);
    }

    private void add(Example row, List<String> ownLabels) {
        for (String label : ownLabels) {
            positives[Collections.binarySearch(labels, label)].set(examples.size());
        }
        examples.add(row.withLabel(NO_YES.get(0), row.kind(), row.sure()));
    }

    /** Returns whether a trainer gives linear models, which is required. */
    public static boolean supports(TrainerSpec trainer) {
        return !(trainer instanceof TrainerSpec.Tribuo configured)
                || TribuoExport.isLinear(configured.config().prototype());
    }

    /** Trains on the texts with the selected indices. The labels are trained in parallel, with the same result. */
    public Fit fit(IntPredicate selected, TrainerSpec trainer, long seed) {
        int[] chosen = IntStream.range(0, examples.size())
                .filter(row -> row >= texts || selected.test(row))
                .toArray();
        MatrixExtractor.Extracted extracted =
                MatrixExtractor.weigh(counts.part(chosen, NO_YES).mostFrequentColumns(MAX_FEATURES), recipe);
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
    public IntFunction<double[]> scorer(Fit fit) {
        SparseWeights weights = SparseWeights.of(fit.keys(), fit.perLabel());
        IntFunction<FeatureBuffer> features = MatrixExtractor.weighted(counts, recipe, fit.idf());
        return text -> weights.scores(features.apply(text));
    }

    private LabelWeights fitLabel(
            FeatureMatrix rows,
            Function<FeatureMatrix, LinearTrainer.Trained> training,
            Map<String, String> provenance) {
        int yes = rows.support()[1];
        if (yes == 0 || yes == rows.size()) {
            return LabelWeights.constant(yes == 0 ? -CERTAIN : CERTAIN);
        }
        LinearTrainer.Trained trained = training.apply(rows);
        provenance.putAll(trained.provenance()); // the same for every label
        LinearFit fit = trained.fit();
        double[] weights = new double[rows.columns()];
        Arrays.setAll(weights, column -> weightForYes(fit, column));
        int maxWeights = Math.max(MIN_WEIGHTS_PER_LABEL, weightBudget / labels.size());
        return LabelWeights.quantize(weightForYes(fit, rows.columns()), weights, maxWeights);
    }

    /** The two scores of a one-vs-rest fit are opposite, so their difference is twice the margin. */
    private static double weightForYes(LinearFit fit, int column) {
        double difference = fit.weight(column, 1) - fit.weight(column, 0);
        return fit.link() == Link.SOFTMAX ? difference : difference / 2;
    }
}
