package org.parasift.classify.internal.parts.segmenter;

import java.util.Optional;
import java.util.function.Supplier;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.WeightSections;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.text.units.Gap;

/** Scores gaps with three logistic regressions over the same {@link GapFeatures}. Immutable and thread-safe. */
public final class GapModel {
    private static final int OUTPUTS = 3;

    /** The value of each feature, which gives their vector unit length. */
    private static final double VALUE = 1 / Math.sqrt(GapFeatures.COUNT);

    private final Supplier<LinearWeights> weights;

    /** Creates a model from weights with one column per component of {@link Gap}. */
    public GapModel(LinearWeights weights) {
        requireOutputs(weights);
        this.weights = () -> weights;
    }

    GapModel(ModelReader from) {
        this.weights = from.defer(
                WeightSections::skipWeights, in -> requireOutputs(WeightSections.readWeights(in, Optional.empty())));
    }

    private static LinearWeights requireOutputs(LinearWeights weights) {
        if (weights.outputs() != OUTPUTS) {
            throw new IllegalArgumentException(
                    "gap model with " + weights.outputs() + " outputs (expected " + OUTPUTS + ")");
        }
        return weights;
    }

    /** Returns the weights, with one column per component of {@link Gap}. */
    public LinearWeights weights() {
        return weights.get();
    }

    /** Creates a scorer for one thread. */
    public Scorer scorer() {
        return new Scorer(weights);
    }

    /** Scores the gaps of one line at a time. Owned by one thread. */
    public static final class Scorer {
        private final Supplier<LinearWeights> source;
        private final long[] keys = new long[GapFeatures.COUNT];
        private final long[] rows = new long[GapFeatures.COUNT];
        private final Words words = new Words();

        private Scorer(Supplier<LinearWeights> source) {
            this.source = source;
        }

        /** Returns the words whose gaps are scored. The caller opens them. */
        public Words words() {
            return words;
        }

        /** Scores the gap before one of the {@link #words}, in English or in another language. */
        public Gap before(int word, boolean otherLanguage) {
            LinearWeights weights = source.get();
            GapFeatures.keys(words, word, otherLanguage, keys);
            double lineBreak = 0;
            double opens = 0;
            double closes = 0;
            weights.table().rows(keys, rows);
            for (long found : rows) {
                int row = (int) found;
                lineBreak += weights.weight(row, 0);
                opens += weights.weight(row, 1);
                closes += weights.weight(row, 2);
            }
            return new Gap(
                    (float) (weights.bias(0) + VALUE * lineBreak), (float) (weights.bias(1) + VALUE * opens), (float)
                            (weights.bias(2) + VALUE * closes));
        }

        /** Scores the break between two texts as if it were a space. */
        Gap between(String first, String second) {
            String both = first + ' ' + second;
            words.open(both, 0, both.length());
            for (int word = 1; word < words.size(); word++) {
                if (words.start(word) > first.length()) {
                    return before(word, false);
                }
            }
            return Gap.LINE_END;
        }
    }
}
