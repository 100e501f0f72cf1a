package org.parasift.features.internal.sparse;

import java.util.Locale;

/**
 * Converts the counts of sparse features to values.
 *
 * @param tf the term frequency function
 * @param idf whether to multiply by the {@linkplain IdfTable inverse document frequency}
 * @param l2 whether to L2-normalize each paragraph's vector
 */
public record Weighting(Tf tf, boolean idf, boolean l2) {
    /** A term frequency function. */
    public enum Tf {
        /** Always 1. */
        BINARY,
        /** The raw count. */
        COUNT,
        /** {@code 1 + ln(count)}. */
        SUBLINEAR
    }

    /** The sublinear frequency of the common counts, because the logarithm is slow. */
    private static final float[] SUBLINEAR_OF_COUNT = new float[256];

    static {
        for (int count = 0; count < SUBLINEAR_OF_COUNT.length; count++) {
            SUBLINEAR_OF_COUNT[count] = sublinear(count);
        }
    }

    /** Binary features. */
    public static final Weighting BINARY = new Weighting(Tf.BINARY, false, false);

    /** Binary features, L2-normalized. */
    public static final Weighting BINARY_L2 = new Weighting(Tf.BINARY, false, true);

    /** Sublinear tf-idf, L2-normalized: the standard choice for long texts. */
    public static final Weighting TFIDF = new Weighting(Tf.SUBLINEAR, true, true);

    /** Sublinear term frequency without idf, L2-normalized. */
    public static final Weighting SUBLINEAR_L2 = new Weighting(Tf.SUBLINEAR, false, true);

    /** Returns this weighting with IDF. The default, {@link #BINARY}, becomes standard tf-idf. */
    public Weighting withIdf() {
        return equals(BINARY) ? TFIDF : new Weighting(tf, true, l2);
    }

    /** Returns the line that represents this weighting in a recipe. */
    public String line() {
        return "weighting tf=" + named(tf) + " idf=" + (idf ? "yes" : "no") + " norm=" + (l2 ? "l2" : "none");
    }

    /** Returns the name of a constant as written in a recipe. */
    public static String named(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Applies the term frequency function. */
    float of(float count) {
        // An enum switch would generate an extra class.
        if (tf == Tf.COUNT) {
            return count;
        }
        if (tf == Tf.BINARY) {
            return 1;
        }
        int whole = (int) count & (SUBLINEAR_OF_COUNT.length - 1);
        return whole == count ? SUBLINEAR_OF_COUNT[whole] : sublinear(count);
    }

    private static float sublinear(float count) {
        return (float) (1 + StrictMath.log(count));
    }
}
