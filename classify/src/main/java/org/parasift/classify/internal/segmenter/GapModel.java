package org.parasift.classify.internal.segmenter;

import org.parasift.classify.internal.weights.LinearWeights;

/**
 * Scores gaps with three logistic regressions over the same {@link GapFeatures}. Immutable and thread-safe.
 *
 * @param weights one column per component of {@link Gap}
 */
public record GapModel(LinearWeights weights) {
    private static final int OUTPUTS = 3;

    /** The value of each feature, which gives their vector unit length. */
    private static final double VALUE = 1 / Math.sqrt(GapFeatures.COUNT);

    public GapModel {
        if (weights.outputs() != OUTPUTS) {
            throw new IllegalArgumentException(
                    "gap model with " + weights.outputs() + " outputs (expected " + OUTPUTS + ")");
        }
    }

    /** Creates a scorer for one thread. */
    public Scorer scorer() {
        return new Scorer(weights);
    }

    /** Scores the gaps of one line at a time. Owned by one thread. */
    public static final class Scorer {
        private final LinearWeights weights;
        private final double[] biases;
        private final long[] keys = new long[GapFeatures.COUNT];
        final Words words = new Words();

        private Scorer(LinearWeights weights) {
            this.weights = weights;
            this.biases = weights.biases();
        }

        /** Scores the gap before one of the {@link #words}. */
        Gap before(int word) {
            GapFeatures.keys(words, word, keys);
            double lineBreak = 0;
            double opens = 0;
            double closes = 0;
            for (long key : keys) {
                int row = weights.table().row(key);
                lineBreak += weights.weight(row, 0);
                opens += weights.weight(row, 1);
                closes += weights.weight(row, 2);
            }
            return new Gap((float) (biases[0] + VALUE * lineBreak), (float) (biases[1] + VALUE * opens), (float)
                    (biases[2] + VALUE * closes));
        }

        /** Scores the break between two texts as if it were a space. */
        Gap between(String first, String second) {
            String both = first + ' ' + second;
            words.open(both, 0, both.length());
            for (int word = 1; word < words.size(); word++) {
                if (words.start(word) > first.length()) {
                    return before(word);
                }
            }
            return Gap.LINE_END;
        }
    }
}
