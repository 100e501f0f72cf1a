package org.parasift.train.internal.finetune;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.parasift.classify.Decision;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.parts.unrelated.SingleTextRow;
import org.parasift.io.internal.data.Resources;
import org.parasift.train.internal.fit.SparseRow;

/**
 * Keeps the regression for single texts from forgetting spam of which a table has no examples.
 *
 * <p>The anchors are those paragraphs of a model-written sample of common spam that the starting model removes. If the
 * regression keeps too many of them, it is fitted again with the anchors as spam rows. That fit removes more story than
 * either model, so the weights move towards it only as far as the anchors require.
 */
final class SpamAnchors {
    /** Advertisements, prompts and soft news in English. */
    static final List<String> SAMPLE =
            Resources.text(SpamAnchors.class, "spam-sample.txt").lines().toList();

    /** A fit that still removes this fraction of the anchors stays as it is. */
    private static final double UNHARMED = 0.95;

    /** Any other moves until it removes this fraction with a margin. */
    private static final double RESTORED = 0.9;

    /** The log-odds by which they must exceed the threshold. Unseen spam scores lower than the anchors, which were fitted. */
    private static final double MARGIN = 1.25;

    /** The weights move in this many steps. */
    private static final int STEPS = 32;

    private SpamAnchors() {}

    /** A labelled text, and whether it is story that the starting model removes. */
    record Neighbour(SingleTextRow features, boolean isCorrection) {}

    /** Returns the sample paragraphs that a classifier removes. */
    static List<String> removedBy(ParagraphClassifier start) {
        return SAMPLE.stream()
                .filter(text -> start.classifyText(text).decision() == Decision.DROP)
                .toList();
    }

    /** Returns whether the user wants to keep text like an anchor: the most similar row corrects the starting model. */
    static boolean isOverruled(SingleTextRow anchor, List<Neighbour> table) {
        double highest = Double.NEGATIVE_INFINITY;
        boolean isOverruled = false;
        for (Neighbour row : table) {
            double similarity = similarity(anchor, row.features);
            if (similarity > highest) {
                highest = similarity;
                isOverruled = row.isCorrection;
            }
        }
        return isOverruled;
    }

    /** Returns the cosine of two texts' vectors, times the length of the first. */
    private static double similarity(SingleTextRow one, SingleTextRow other) {
        float[] first = one.subwords().vectorSum();
        float[] second = other.subwords().vectorSum();
        double product = 0;
        double squares = 0;
        for (int d = 0; d < first.length; d++) {
            product += (double) first[d] * second[d];
            squares += (double) second[d] * second[d];
        }
        return squares == 0 ? 0 : product / Math.sqrt(squares);
    }

    /**
     * Returns the weights nearest to those of the free fit that still remove the anchors.
     *
     * @param anchors the values of each anchor, by column
     * @param threshold the log-odds from which a text is removed
     * @param free the weights that the table alone gives
     * @param anchored fits the table together with the anchors
     */
    static double[] weights(List<SparseRow> anchors, double threshold, double[] free, Supplier<double[]> anchored) {
        if (removes(UNHARMED, anchors, threshold, free)) {
            return free;
        }
        double[] target = anchored.get();
        return IntStream.range(1, STEPS)
                .mapToObj(step -> between(free, target, (double) step / STEPS))
                .filter(weights -> removes(RESTORED, anchors, threshold + MARGIN, weights))
                .findFirst()
                .orElse(target);
    }

    private static boolean removes(double fraction, List<SparseRow> anchors, double threshold, double[] weights) {
        long removed = anchors.stream()
                .filter(anchor -> anchor.dot(weights) >= threshold)
                .count();
        return removed >= fraction * anchors.size();
    }

    private static double[] between(double[] from, double[] to, double fraction) {
        return IntStream.range(0, from.length)
                .mapToDouble(i -> from[i] + fraction * (to[i] - from[i]))
                .toArray();
    }
}
