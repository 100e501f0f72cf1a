package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.Optional;
import java.util.TreeMap;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.WeightSections;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.math.weights.WeightChanges;
import org.parasift.classify.internal.score.Correction;
import org.parasift.features.internal.hash.KeyTable;

/**
 * A linear correction of a model's spam score: {@code scale * score + bias + weights · features}. The features are those of
 * the model's own recipe. The topic score is not affected. Immutable and thread-safe.
 */
public final class FineTuning {
    private final double scale;
    private final double bias;
    private final LinearWeights weights;
    private final boolean dense;

    private FineTuning(double scale, LinearWeights weights, boolean dense) {
        if (!Double.isFinite(scale) || weights.outputs() != 1) {
            throw new IllegalArgumentException("fine-tuning with scale " + scale + " and " + weights.outputs()
                    + " outputs (expected a finite scale and 1 output)");
        }
        this.scale = scale;
        this.bias = weights.biases()[0];
        this.weights = weights;
        this.dense = dense;
    }

    /**
     * Creates a correction. Positive weights indicate the model's second label.
     *
     * @param scale the factor applied to the model's score
     * @param bias the intercept
     * @param keys distinct feature keys, in any order
     * @param weights one weight per key
     * @param dense whether the keys include flags of dense features; if false, only sparse features are extracted
     * @return the correction
     * @throws IllegalArgumentException if a number is not finite, a key is repeated or the arrays differ in length
     */
    public static FineTuning of(double scale, double bias, long[] keys, double[] weights, boolean dense) {
        return new FineTuning(scale, LinearWeights.sorted(new double[] {bias}, keys, weights), dense);
    }

    /** {@return the factor applied to the model's score} */
    public double scale() {
        return scale;
    }

    /** {@return the intercept} */
    public double bias() {
        return bias;
    }

    LinearWeights weights() {
        return weights;
    }

    /** Returns the single correction that equals this one followed by another. */
    FineTuning then(FineTuning next) {
        TreeMap<Long, Double> sums = new TreeMap<>();
        for (int row = 0; row < weights.rows(); row++) {
            sums.put(weights.key(row), next.scale * weights.weight(row, 0));
        }
        // Compact weights keep only the high bits of their keys, so the two sets must be matched at that precision.
        int bits = Math.min(
                weights.quantization().keyBits(), next.weights.quantization().keyBits());
        long mask = KeyTable.high(bits);
        for (int row = 0; row < next.weights.rows(); row++) {
            sums.merge(next.weights.key(row) & mask, (double) next.weights.weight(row, 0), Double::sum);
        }
        FineTuning sum = of(
                next.scale * scale,
                next.scale * bias() + next.bias(),
                sums.keySet().stream().mapToLong(Long::longValue).toArray(),
                sums.values().stream().mapToDouble(Double::doubleValue).toArray(),
                dense || next.dense);
        return bits < Long.SIZE ? sum.compact(Integer.MAX_VALUE) : sum;
    }

    FineTuning compact(int maxFeatures) {
        return new FineTuning(scale, WeightChanges.compact(weights, maxFeatures), dense);
    }

    Correction correction() {
        return new Correction(scale, bias, weights, dense);
    }

    public void write(ModelWriter to) throws IOException {
        to.writeDouble(scale);
        to.writeByte(dense ? 1 : 0);
        WeightSections.writeWeights(weights, Optional.empty(), true, to);
    }

    public static FineTuning read(ModelReader from) {
        double scale = from.readDouble("fine-tuning scale");
        boolean dense = from.readChoice(2, "fine-tuning features") == 1;
        return new FineTuning(scale, WeightSections.readWeights(from, Optional.empty()), dense);
    }
}
