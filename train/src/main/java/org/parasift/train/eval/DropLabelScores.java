package org.parasift.train.eval;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.metrics.Baselines;
import org.parasift.train.internal.metrics.FloatList;

/**
 * Computes the metrics of cleaning for labels with any names. The labels to remove count as spam, and the others as
 * on-topic.
 *
 * @param labels all labels, sorted, in the order of the probabilities
 * @param dropLabels the labels to remove; not empty
 * @param seed the random seed of the bootstrap
 */
record DropLabelScores(List<String> labels, List<String> dropLabels, long seed) {
    private static final String ON_TOPIC = "on-topic";

    /** Adds the on-topic recall to the scores of two labels that lack it, because neither is named {@code spam}. */
    Scores completed(Scores scores, List<Prediction> predictions, Intervals intervals) {
        return hasOneOfTwo() && !labels.contains(Baselines.SPAM) ? withKept(scores, predictions, intervals) : scores;
    }

    /** Scores the decisions that follow from predictions, whose own scores are reused if the two agree. */
    Scores ofDecisions(DecisionPolicy policy, List<Prediction> predictions, Scores ofLabels, Intervals intervals) {
        if (!hasOneOfTwo()) {
            return asSpam(predictions, row -> row.decision(labels, policy) == Decision.DROP, intervals);
        }
        List<Prediction> decided = predictions.stream()
                .map(row -> row.withDecidedLabel(labels, policy))
                .toList();
        boolean agree = predictions.stream()
                .allMatch(row -> row.withDecidedLabel(labels, policy).label().equals(row.label()));
        Scores scores = agree ? ofLabels : Scores.of(labels, decided, seed, intervals);
        boolean dropsSpam = dropLabels.contains(Baselines.SPAM);
        return dropsSpam ? scores : withKept(scores, decided, intervals);
    }

    private boolean hasOneOfTwo() {
        return labels.size() == 2 && dropLabels.size() == 1;
    }

    private Scores withKept(Scores scores, List<Prediction> predictions, Intervals intervals) {
        Scores ofSpam = asSpam(predictions, row -> dropLabels.contains(row.label()), intervals);
        TreeMap<String, Scores.Interval> ranges = new TreeMap<>(scores.intervals());
        for (String metric : List.of("kept", "recallAtKept")) {
            Optional.ofNullable(ofSpam.intervals().get(metric)).ifPresent(range -> ranges.put(metric, range));
        }
        return new Scores(
                scores.labels(),
                scores.accuracy(),
                scores.macroF1(),
                scores.perLabel(),
                scores.perKind(),
                scores.confusion(),
                scores.averagePrecision(),
                scores.brier(),
                scores.ece(),
                ofSpam.kept(),
                ofSpam.recallAtKept(),
                ranges);
    }

    /** Scores predictions under the labels {@code on-topic} and {@code spam}. */
    private Scores asSpam(List<Prediction> predictions, Predicate<Prediction> predictsSpam, Intervals intervals) {
        int[] removed = dropLabels.stream().mapToInt(labels::indexOf).toArray();
        List<Prediction> renamed = predictions.stream()
                .map(row -> renamed(row, removed, predictsSpam.test(row)))
                .toList();
        return Scores.of(List.of(ON_TOPIC, Baselines.SPAM), renamed, seed, intervals);
    }

    private Prediction renamed(Prediction row, int[] removed, boolean predictsSpam) {
        double sum = 0;
        for (int label : removed) {
            sum += FloatList.get(row.probabilities(), label);
        }
        double spam = Math.min(1, sum);
        Example actual = row.example();
        return new Prediction(
                actual.withLabel(name(dropLabels.contains(actual.label())), actual.kind(), actual.sure()),
                name(predictsSpam),
                List.of(1 - spam, spam),
                row.mildestAllowed(),
                row.harshestAllowed());
    }

    private static String name(boolean isSpam) {
        return isSpam ? Baselines.SPAM : ON_TOPIC;
    }
}
