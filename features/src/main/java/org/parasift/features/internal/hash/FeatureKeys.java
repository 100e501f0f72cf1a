package org.parasift.features.internal.hash;

/** Hashes names and tokens to 64-bit keys. The algorithm is part of the model format. */
public final class FeatureKeys {
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    /** The product of this and the multiplier is 1. */
    private static final long INVERSE = 0xF1DE83E19937733DL;

    /** The key that word n-grams extend. */
    public static final long WORD = of("word:");

    private FeatureKeys() {}

    /** Returns the key of a named feature. */
    public static long of(String name) {
        long key = 0;
        for (int i = 0; i < name.length(); i++) {
            key = mix(key, name.charAt(i));
        }
        return key;
    }

    /** Combines a running key with the next value. Every bit of both arguments affects the result. */
    public static long mix(long key, long next) {
        long mixed = (key ^ next) * MULTIPLIER;
        return mixed ^ (mixed >>> 32);
    }

    /** Returns the value that {@link #mix} combined with a running key. A key therefore hides nothing. */
    public static long unmix(long key, long mixed) {
        return ((mixed ^ (mixed >>> 32)) * INVERSE) ^ key;
    }
}
