package org.parasift.train.internal.fit;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.TextScores;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.parasift.train.internal.solver.LinearFit;

/**
 * Trains a text score: a binary linear model over n-grams whose log-odds are an input of another model. Features
 * are extracted once and reused for any subset of the rows.
 */
public final class TextScoreFitter {
    private static final List<String> BINARY = List.of("negative", "positive");

    private final String name;
    private final FeatureMatrix rows;
    private final TrainerSpec trainer;

    private TextScoreFitter(String name, FeatureMatrix rows, TrainerSpec trainer) {
        this.name = name;
        this.rows = rows;
        this.trainer = trainer;
    }

    /**
     * Creates a fitter for the score called {@code name}, which favours the second of two labels.
     * Each occurrence of a key counts 1 / sqrt(number of keys in
     * its row), and only the {@code maxFeatures} most frequent keys are used.
     */
    public static TextScoreFitter ofKeys(
            String name,
            List<String> labels,
            List<Example> examples,
            float[] weight,
            Function<String, long[]> keys,
            int maxFeatures,
            TrainerSpec trainer) {
        int[] label =
                examples.stream().mapToInt(row -> labels.indexOf(row.label())).toArray();
        FeatureMatrix rows = MatrixExtractor.ofKeys(
                        labels, label, row -> keys.apply(examples.get(row).text()))
                .mostFrequentColumns(maxFeatures);
        return new TextScoreFitter(name, rows.weighing(weight.clone()), trainer);
    }

    /**
     * Creates a fitter as {@link #ofKeys} does, for rows that are given as their keys. The arrays are sorted in place. Call
     * {@link #labelled} before fitting.
     */
    public static TextScoreFitter ofKeyRows(List<long[]> keys, float[] weight, int maxFeatures, TrainerSpec trainer) {
        FeatureMatrix rows =
                MatrixExtractor.ofKeys(BINARY, new int[keys.size()], keys::get).mostFrequentColumns(maxFeatures);
        return new TextScoreFitter("", rows.weighing(weight.clone()), trainer);
    }

    /** Returns a fitter whose scores have no weight for the other keys. The values of the selected ones stay the same. */
    public TextScoreFitter only(LongPredicate selected) {
        boolean[] isSelected = new boolean[rows.columns()];
        for (int c = 0; c < isSelected.length; c++) {
            isSelected[c] = selected.test(rows.keys()[c]);
        }
        float[] values = new float[rows.value().length];
        for (int i = 0; i < values.length; i++) {
            values[i] = isSelected[rows.column()[i]] ? rows.value()[i] : 0;
        }
        return new TextScoreFitter(name, rows.with(values), trainer);
    }

    /** Returns a fitter for the same rows, whose score favours those with the selected indexes. */
    public TextScoreFitter labelled(String otherName, IntPredicate isPositive) {
        int[] label = IntStream.range(0, size())
                .map(row -> isPositive.test(row) ? 1 : 0)
                .toArray();
        return new TextScoreFitter(otherName, rows.labelled(BINARY, label), trainer);
    }

    /** {@return the number of rows} */
    public int size() {
        return rows.size();
    }

    /**
     * Trains the score on the rows with the {@code chosen} indexes.
     *
     * @throws TooFewRowsException if the rows have only one label
     * @throws IllegalStateException if the solver does not converge
     */
    public Score fit(int[] chosen, long seed) {
        int second = Arrays.stream(chosen).map(row -> rows.label()[row]).sum();
        if (second == 0 || second == chosen.length) {
            throw new TooFewRowsException(second + " of " + chosen.length + " rows are "
                    + rows.labels().get(1) + " (expected some of both labels)");
        }
        LinearFit fitted = LinearTrainer.train(trainer, rows.subset(chosen), seed);
        // Log-odds are the difference of two softmax scores, or half the difference of two one-vs-rest scores.
        double part = fitted.link() == Link.ONE_VS_REST ? 0.5 : 1;
        double[] weights = new double[rows.columns()];
        for (int c = 0; c < weights.length; c++) {
            double difference = fitted.weight(c, 1) - fitted.weight(c, 0);
            weights[c] = part * difference;
        }
        return new Score(name, part * (fitted.biases()[1] - fitted.biases()[0]), rows.keys(), weights);
    }

    /** A trained score, to be combined with others by {@link TextScoreFitter#together}. */
    public static final class Score {
        private final String name;
        private final double bias;
        private final long[] keys;
        private final double[] weights;

        private Score(String name, double bias, long[] keys, double[] weights) {
            this.name = name;
            this.bias = bias;
            this.keys = keys;
            this.weights = weights;
        }
    }

    /** Combines trained scores into one weight table, omitting features whose weights are all zero. */
    public static TextScores together(List<Score> scores) {
        List<String> names = scores.stream().map(score -> score.name).toList();
        return combine(scores, (bias, keys, weights) -> TextScores.of(names, bias, keys, weights));
    }

    /** Returns the table inside the result of {@link #together}. */
    public static LinearWeights weights(List<Score> scores) {
        return combine(scores, LinearWeights::sorted);
    }

    private interface TableFactory<T> {
        T of(double[] bias, long[] keys, double[] weights);
    }

    private static <T> T combine(List<Score> scores, TableFactory<T> factory) {
        KeyNumbers nonZero = new KeyNumbers();
        for (Score score : scores) {
            for (int i = 0; i < score.keys.length; i++) {
                if (score.weights[i] != 0) {
                    nonZero.number(score.keys[i]);
                }
            }
        }
        long[] keys = nonZero.sorted();
        double[] weights = new double[keys.length * scores.size()];
        for (int s = 0; s < scores.size(); s++) {
            Score score = scores.get(s);
            int i = 0;
            for (int row = 0; row < keys.length; row++) {
                while (i < score.keys.length && Long.compareUnsigned(score.keys[i], keys[row]) < 0) {
                    i++;
                }
                if (i < score.keys.length && score.keys[i] == keys[row]) {
                    weights[row * scores.size() + s] = score.weights[i];
                }
            }
        }
        double[] bias = scores.stream().mapToDouble(score -> score.bias).toArray();
        return factory.of(bias, keys, weights);
    }
}
