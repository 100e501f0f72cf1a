package org.parasift.classify.internal.math.weights;

import java.util.List;

/**
 * The precision with which a model file stores keys and weights.
 *
 * @param keyBits the number of significant high bits of a key: 64 or {@value #COMPACT_BITS}
 * @param scales the factor for each column's 8-bit weights, or empty if weights are floats
 */
public record Quantization(int keyBits, List<Float> scales) {
    /** Full keys and float weights. */
    public static final Quantization NONE = new Quantization(Long.SIZE, List.of());

    public static final int COMPACT_BITS = 40;

    public Quantization {
        scales = List.copyOf(scales);
        if (keyBits != Long.SIZE && keyBits != COMPACT_BITS) {
            throw new IllegalArgumentException("keys of " + keyBits + " bits");
        }
    }

    /** Returns the nearest 8-bit weight. */
    public int toByte(float weight, int column) {
        float scale = scales.get(column);
        return scale == 0 ? 0 : Math.round(weight / scale);
    }

    /** Rounds a weight to the nearest value that its column can store. */
    public float rounded(double weight, int column) {
        if (scales.isEmpty()) {
            return (float) weight;
        }
        float scale = scales.get(column);
        double max = 127.0 * scale;
        return scale * toByte((float) Math.max(-max, Math.min(max, weight)), column);
    }
}
