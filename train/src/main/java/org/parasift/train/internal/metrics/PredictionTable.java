package org.parasift.train.internal.metrics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.parasift.train.corpus.Example;

/** Predictions as arrays, from which scores, curves and thresholds are computed. */
public final class PredictionTable {
    public final List<String> labels;

    /** The index of the label {@code spam} if it is one of two, else -1. */
    public final int spam;

    public final int rows;

    /** The number of articles or sampling units. */
    public final int articles;

    /** The number of each row's article or unit. */
    public final int[] article;

    /** The index of each row's actual and predicted label. */
    public final int[] truth;

    public final int[] given;

    /** Whether the decision rules allow each row to be dropped. */
    public final boolean[] droppable;

    /** By label, then by row. */
    public final double[][] probability;

    /** A labelled row with its prediction, and whether the decision rules allow it to be dropped. */
    public record Row(Example example, String label, List<Double> probabilities, boolean droppable) {}

    /**
     * Creates a table over the sampling units that {@code unit} identifies. Takes the labels in the order of the
     * probabilities; any other label causes an {@link IllegalArgumentException}.
     */
    public PredictionTable(List<String> labels, List<Row> predictions, Function<Example, ?> unit) {
        this.labels = labels;
        this.spam = labels.size() == 2 ? labels.indexOf(Baselines.SPAM) : -1;
        this.rows = predictions.size();
        this.article = new int[rows];
        this.truth = new int[rows];
        this.given = new int[rows];
        this.droppable = new boolean[rows];
        this.probability = new double[labels.size()][rows];
        Map<Object, Integer> numbers = new HashMap<>();
        for (int i = 0; i < rows; i++) {
            add(i, predictions.get(i), unit, numbers);
        }
        this.articles = numbers.size();
    }

    private void add(int i, Row prediction, Function<Example, ?> unit, Map<Object, Integer> numbers) {
        article[i] = numbers.computeIfAbsent(unit.apply(prediction.example()), first -> numbers.size());
        truth[i] = index(prediction.example().label());
        given[i] = index(prediction.label());
        droppable[i] = prediction.droppable();
        for (int l = 0; l < probability.length; l++) {
            probability[l][i] = prediction.probabilities().get(l);
        }
    }

    /** Returns the number of articles with spam if that is one of two labels, and otherwise of all articles. */
    public long articlesWithPositives() {
        return articlesWith(row -> spam < 0 || truth[row] == spam);
    }

    /** Returns the number of articles with a row that passes a test. */
    long articlesWith(IntPredicate test) {
        return IntStream.range(0, rows)
                .filter(test)
                .map(row -> article[row])
                .distinct()
                .count();
    }

    private int index(String label) {
        int index = labels.indexOf(label);
        if (index < 0) {
            throw new IllegalArgumentException("label " + label + " is not among " + labels);
        }
        return index;
    }
}
