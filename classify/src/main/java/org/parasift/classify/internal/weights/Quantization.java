package org.parasift.classify.internal.weights;

import java.util.List;

/**
 * How much of keys and weights a model file keeps.
 *
 * @param keyBits how many high bits of a key count: 64 or {@value #COMPACT_BITS}
 * @param scales what the 8-bit weights of each column are multiplied with; empty if weights are floats
 */
public record Quantization(int keyBits, List<Float> scales) {
    /** Whole keys and floats. */
    public static final Quantization NONE = new Quantization(Long.SIZE, List.of());

    public static final int COMPACT_BITS = 40;

    public Quantization {
        scales = List.copyOf(scales);
        if (keyBits != Long.SIZE && keyBits != COMPACT_BITS) {
            throw new IllegalArgumentException("keys of " + keyBits + " bits");
        }
    }

    /** The 8-bit weight that comes nearest. */
    public int toByte(float weight, int column) {
        float scale = scales.get(column);
        return scale == 0 ? 0 : Math.round(weight / scale);
    }

    /** The weight that is kept in place of another: the nearest in the steps of its column, or the greatest there is. */
    public float rounded(double weight, int column) {
        if (scales.isEmpty()) {
            return (float) weight;
        }
        float scale = scales.get(column);
        double most = 127.0 * scale;
        return scale * toByte((float) Math.max(-most, Math.min(most, weight)), column);
    }
}
