package org.parasift.features.internal.network;

/** Compares and normalizes vectors. */
public final class Cosines {
    /** Brings cosines to the scale of the other inputs. */
    private static final float SCALE = 2;

    private Cosines() {}

    /** Returns the scaled product of two vectors, whose length is a multiple of four. */
    public static float dot(float[] first, float[] second) {
        float sum = 0;
        for (int d = 0; d < first.length; d += 4) {
            sum += (first[d] * second[d] + first[d + 1] * second[d + 1])
                    + (first[d + 2] * second[d + 2] + first[d + 3] * second[d + 3]);
        }
        return SCALE * sum;
    }

    public static double length(float[] vector) {
        return Math.sqrt(dot(vector, vector) / SCALE) + 1e-6;
    }

    /** Scales a vector to length 1, unless it is zero. */
    public static void normalize(float[] vector) {
        float factor = (float) (1 / length(vector));
        for (int d = 0; d < vector.length; d++) {
            vector[d] *= factor;
        }
    }
}
