package org.parasift.train.internal.scratch;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.parasift.train.eval.MultiLabelScores;

/** The actual and predicted labels of held-out texts, in the order of their folds. */
public record HeldOutLabels(List<List<String>> actual, List<List<String>> predicted) {
    /** The number of groups that the jackknife leaves out in turn. */
    private static final int GROUPS = 20;

    public HeldOutLabels {
        actual = List.copyOf(actual);
        predicted = List.copyOf(predicted);
    }

    public MultiLabelScores scores() {
        return MultiLabelScores.of(actual, predicted);
    }

    /** Returns the measure by which thresholds and candidates are selected: the mean of micro and macro F1. */
    public double objective() {
        MultiLabelScores scores = scores();
        return (scores.microF1() + scores.macroF1()) / 2;
    }

    /**
     * Returns whether these predictions for the first texts are unlikely to end with a higher objective than a rival's for all
     * texts. The objective is not a mean over texts, so the standard error of the lead comes from a jackknife.
     */
    boolean hasLostTo(HeldOutLabels rival) {
        double[] leads = IntStream.range(0, GROUPS)
                .mapToDouble(group -> lead(rival, text -> text % GROUPS != group))
                .toArray();
        double mean = Arrays.stream(leads).average().orElseThrow();
        double squares =
                Arrays.stream(leads).map(one -> (one - mean) * (one - mean)).sum();
        double standardError = Math.sqrt(squares * (GROUPS - 1) / GROUPS);
        double fraction = (double) actual.size() / rival.actual.size();
        return standardError > 0 && Candidates.isUnlikely(0, lead(rival, text -> true) / standardError, fraction);
    }

    private double lead(HeldOutLabels rival, IntPredicate isIncluded) {
        int[] texts = IntStream.range(0, actual.size()).filter(isIncluded).toArray();
        return subset(texts).objective() - rival.subset(texts).objective();
    }

    private HeldOutLabels subset(int[] texts) {
        return new HeldOutLabels(
                Arrays.stream(texts).mapToObj(actual::get).toList(),
                Arrays.stream(texts).mapToObj(predicted::get).toList());
    }
}
