package org.parasift.classify;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.parasift.classify.internal.tree.TreeNodes;
import org.parasift.features.FeatureNames;
import org.parasift.features.FeatureVector;
import org.parasift.features.KeyTable;

/**
 * A linear correction of a model's spam score: {@code scale * score + bias + weights · features}. The features are those of
 * the model's own recipe. The topic score is not affected. Immutable and thread-safe.
 *
 * @see Model#fineTuned
 */
public final class FineTuning {
    /** Bounds each contribution, which must fit the fixed-point format that keeps explanations exact. */
    private static final double LIMIT = 1000;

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

    /** Returns the pipeline stage that applies this correction. It changes all spam scores by the same amount. */
    ScoreAdjustment stage() {
        return new ScoreAdjustment() {
            @Override
            public void adjust(ScoredParagraph paragraph) {
                FeatureVector features = paragraph.features;
                if (dense) {
                    paragraph.extractor.extract(paragraph.page, paragraph.index, features);
                } else {
                    paragraph.extractor.bags(paragraph.page, paragraph.index, features);
                }
                features.find(weights.table());
                paragraph.untuned = spamScore(paragraph.scores);
                add(baseChange(paragraph.untuned), paragraph.scores);
                for (int i = 0; i < features.size(); i++) {
                    add(contribution(features, i), paragraph.scores);
                }
            }

            @Override
            public void explain(ScoredParagraph paragraph, int output, List<Reason> reasons) {
                if (output >= ScoredParagraph.TOPIC) {
                    return;
                }
                FeatureVector features = paragraph.features;
                FeatureNames names = new FeatureNames();
                paragraph.extractor.extract(paragraph.page, paragraph.index, names);
                reasons.add(new Reason("fine-tuning", 1, baseChange(paragraph.untuned)));
                for (int i = 0; i < features.size(); i++) {
                    double contribution = contribution(features, i);
                    if (contribution != 0) {
                        reasons.add(new Reason(names.name(features.key(i)), features.value(i), contribution));
                    }
                }
            }
        };
    }

    private static void add(double term, double[] scores) {
        scores[0] += term;
        if (scores.length > 1) {
            scores[1] += term;
        }
    }

    private double baseChange(double score) {
        return fixedPoint((scale - 1) * score + bias);
    }

    private double contribution(FeatureVector features, int i) {
        return fixedPoint((double) features.value(i) * weights.weight(features.row(i) - 1, 0));
    }

    private static double fixedPoint(double value) {
        return TreeNodes.rounded(Math.max(-LIMIT, Math.min(LIMIT, value)));
    }

    static double spamScore(double[] scores) {
        return scores.length == 1 ? scores[0] : Math.max(scores[0], scores[1]);
    }

    void write(ModelWriter to) throws IOException {
        to.writeDouble(scale);
        to.writeByte(dense ? 1 : 0);
        WeightSections.writeWeights(weights, Optional.empty(), true, to);
    }

    static FineTuning read(ModelReader from) {
        double scale = from.readDouble("fine-tuning scale");
        boolean dense = from.readChoice(2, "fine-tuning features") == 1;
        return new FineTuning(scale, WeightSections.readWeights(from, Optional.empty()), dense);
    }
}
