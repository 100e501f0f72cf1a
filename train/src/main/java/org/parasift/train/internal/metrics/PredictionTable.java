package org.parasift.train.internal.metrics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.parasift.train.corpus.Example;

/** Predictions as arrays, from which scores, curves and thresholds are computed. It shares their probabilities. */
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

    private final Row[] predictions;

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
        this.predictions = predictions.toArray(Row[]::new);
        LabelIndex index = new LabelIndex(labels);
        Map<Object, Integer> numbers = HashMap.newHashMap(rows);
        for (int row = 0; row < rows; row++) {
            add(row, index, unit, numbers);
        }
        this.articles = numbers.size();
    }

    private void add(int row, LabelIndex index, Function<Example, ?> unit, Map<Object, Integer> numbers) {
        Row prediction = predictions[row];
        int next = numbers.size();
        Integer known = numbers.putIfAbsent(unit.apply(prediction.example()), next);
        article[row] = known == null ? next : known;
        truth[row] = index.of(prediction.example().label());
        given[row] = index.of(prediction.label());
        droppable[row] = prediction.droppable();
    }

    public double probability(int row, int label) {
        return FloatList.get(predictions[row].probabilities(), label);
    }

    /** Returns whether a row's predicted label is its actual one. */
    boolean isCorrect(int row) {
        return truth[row] == given[row];
    }

    /** Returns the number of articles with spam if that is one of two labels, and otherwise of all articles. */
    public int articlesWithPositives() {
        if (spam < 0) {
            return articles;
        }
        boolean[] hasSpam = new boolean[articles];
        int count = 0;
        for (int row = 0; row < rows; row++) {
            if (truth[row] == spam && !hasSpam[article[row]]) {
                hasSpam[article[row]] = true;
                count++;
            }
        }
        return count;
    }

    /** Returns the indexes of the rows, sorted by article. */
    int[] byArticle() {
        return sortedBy(article, articles);
    }

    /** Returns the indexes of the rows, sorted by a key that is below {@code keys}. The sort is stable. */
    public static int[] sortedBy(int[] keyOf, int keys) {
        int[] next = new int[keys + 1];
        for (int key : keyOf) {
            next[key + 1]++;
        }
        for (int key = 0; key < keys; key++) {
            next[key + 1] += next[key];
        }
        int[] sorted = new int[keyOf.length];
        for (int row = 0; row < keyOf.length; row++) {
            sorted[next[keyOf[row]]++] = row;
        }
        return sorted;
    }
}
