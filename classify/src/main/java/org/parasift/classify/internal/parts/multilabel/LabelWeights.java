package org.parasift.classify.internal.parts.multilabel;

import java.util.stream.IntStream;

/** The linear model of one label, with 8-bit weights for the features that matter to it. Immutable. */
public final class LabelWeights {
    private static final int MAX_LEVEL = Byte.MAX_VALUE;

    final double bias;
    final float scale;

    /** The numbers of the features, in ascending order. */
    final int[] features;

    /** The weight of each feature, in multiples of {@link #scale}. */
    final byte[] levels;

    private LabelWeights(double bias, float scale, int[] features, byte[] levels) {
        this.bias = bias;
        this.scale = scale;
        this.features = features;
        this.levels = levels;
    }

    /** Creates a model whose score does not depend on the text. */
    public static LabelWeights constant(double score) {
        return new LabelWeights(score, 0, new int[0], new byte[0]);
    }

    /**
     * Rounds weights to 8 bits, and keeps the largest ones.
     *
     * @param weights one weight per feature
     * @param maxFeatures the most weights to keep; of equal ones, all or none are kept
     */
    public static LabelWeights quantize(double bias, double[] weights, int maxFeatures) {
        double largest = 0;
        for (double weight : weights) {
            largest = Math.max(largest, Math.abs(weight));
        }
        float scale = (float) (largest / MAX_LEVEL);
        if (scale < Float.MIN_NORMAL) {
            return constant(bias);
        }
        byte[] all = new byte[weights.length];
        for (int feature = 0; feature < all.length; feature++) {
            all[feature] = (byte) Math.rint(weights[feature] / scale);
        }
        int smallest = smallestKeptLevel(all, maxFeatures);
        int[] features = IntStream.range(0, all.length)
                .filter(feature -> Math.abs(all[feature]) >= smallest)
                .toArray();
        byte[] levels = new byte[features.length];
        for (int i = 0; i < levels.length; i++) {
            levels[i] = all[features[i]];
        }
        return new LabelWeights(bias, scale, features, levels);
    }

    private static int smallestKeptLevel(byte[] levels, int maxFeatures) {
        int[] counts = new int[MAX_LEVEL + 1];
        for (byte level : levels) {
            counts[Math.abs(level)]++;
        }
        int smallest = MAX_LEVEL;
        int kept = counts[smallest];
        while (smallest > 1 && kept + counts[smallest - 1] <= maxFeatures) {
            kept += counts[--smallest];
        }
        return smallest;
    }

    /** Returns whether the score does not depend on the text. */
    public boolean isConstant() {
        return features.length == 0;
    }

    /** Returns the model whose score is {@code factor * score + offset}. */
    public LabelWeights rescaled(double factor, double offset) {
        return new LabelWeights(factor * bias + offset, (float) (factor * scale), features, levels);
    }
}
