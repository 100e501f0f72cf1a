package org.parasift.train.internal.threshold;

import java.util.List;
import java.util.OptionalDouble;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;
import org.parasift.train.eval.ConfusionCounts;

/**
 * Tries thresholds for one label on labelled rows. Each count applies the changed model to all rows, so it is exactly what
 * that model does.
 *
 * @param actual whether each row has the label
 * @param ownThreshold the model's present threshold, if a single probability decides the label
 * @param isReversed whether the label applies below the threshold instead of from it
 * @param own the outputs of the model as it is
 * @param withThreshold computes the outputs with another threshold
 */
public record ThresholdTrial(
        String label,
        TestRows test,
        List<Boolean> actual,
        OptionalDouble ownThreshold,
        boolean isReversed,
        List<Output> own,
        DoubleFunction<List<Output>> withThreshold) {

    /** Whether a row gets the label, and the probability that the threshold applies to. */
    public record Output(boolean isPredicted, double probability) {}

    public ThresholdTrial {
        actual = List.copyOf(actual);
        own = List.copyOf(own);
    }

    /** Counts the predictions of the model as it is. */
    public ConfusionCounts current() {
        return count(own);
    }

    /** Counts the predictions with another threshold. */
    public ConfusionCounts at(double threshold) {
        return count(withThreshold.apply(threshold));
    }

    private ConfusionCounts count(List<Output> outputs) {
        return new ConfusionCounts(
                count(outputs, true, true),
                count(outputs, false, true),
                count(outputs, true, false),
                count(outputs, false, false));
    }

    private long count(List<Output> outputs, boolean hasLabel, boolean isPredicted) {
        return IntStream.range(0, outputs.size())
                .filter(row -> actual.get(row) == hasLabel && outputs.get(row).isPredicted() == isPredicted)
                .count();
    }
}
