package org.parasift.train.internal.result;

import java.util.Comparator;
import java.util.List;
import org.parasift.train.eval.MultiLabelScores;

/**
 * The baseline of multi-label data, which gives every text the same labels: as many of the most frequent ones as give the
 * highest micro F1.
 */
public record ConstantLabels(int count, double microF1) {
    /** Finds the baseline for the texts behind some scores. */
    public static ConstantLabels of(MultiLabelScores scores) {
        List<Long> frequencies = scores.perLabel().values().stream()
                .map(MultiLabelScores.Counts::actual)
                .sorted(Comparator.reverseOrder())
                .toList();
        long actual = scores.micro().actual();
        ConstantLabels best = new ConstantLabels(1, 0);
        long correct = 0;
        for (int count = 1; count <= frequencies.size(); count++) {
            correct += frequencies.get(count - 1);
            double f1 = new MultiLabelScores.Counts(actual, (long) count * scores.texts(), correct).f1();
            if (f1 > best.microF1) {
                best = new ConstantLabels(count, f1);
            }
        }
        return best;
    }

    public String name() {
        return count == 1 ? "most frequent label" : count + " most frequent labels";
    }
}
