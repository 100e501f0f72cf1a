package org.parasift.features.internal.network;

/** Converts counts to bounded inputs. */
final class Scales {
    private static final float[] LOGARITHMS = new float[1001];

    static {
        for (int i = 0; i < LOGARITHMS.length; i++) {
            LOGARITHMS[i] = (float) StrictMath.log1p(i);
        }
    }

    private Scales() {}

    /** Returns {@code ln(1 + min(count, limit))}, for a limit of at most 1,000. */
    static float log(long count, int limit) {
        return LOGARITHMS[(int) Math.min(count, limit)];
    }

    /** Converts characters of prose to a number from 0 to 1, which is reached by a story of ordinary length. */
    static float prose(long characters) {
        return log(characters / 100, 40) / log(40, 40);
    }
}
