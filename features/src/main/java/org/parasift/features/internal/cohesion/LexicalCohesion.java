package org.parasift.features.internal.cohesion;

import java.util.Arrays;
import org.parasift.features.internal.text.Buffers;
import org.parasift.features.internal.text.ContentWords;

/**
 * Computes the idf-weighted fraction of each paragraph's content words that also appear elsewhere in the article. It is
 * low for text from an unrelated article. Reusable and not thread-safe.
 */
public final class LexicalCohesion {
    /** The default fraction for a paragraph without content words or an article without prose. */
    private static final float UNKNOWN = 0.3f;

    /** The maximum distance at which paragraphs count as near. */
    private static final int NEAR = 2;

    private int paragraphs;
    private float[] share = new float[64];
    private float[] shareFar = new float[64];
    private float[] sorted = new float[64];
    private float median;

    public void find(ContentWords content, int count) {
        paragraphs = count;
        share = Buffers.fit(share, paragraphs);
        shareFar = Buffers.fit(shareFar, paragraphs);
        sorted = Buffers.fit(sorted, paragraphs);
        int prose = 0;
        for (int p = 0; p < paragraphs; p++) {
            findShares(content, p);
            if (content.isProse(p)) {
                sorted[prose++] = share[p];
            }
        }
        median = median(sorted, prose);
    }

    /** Returns the fraction of a paragraph's words that appear in other prose. */
    public float share(int paragraph) {
        return share[paragraph];
    }

    /** Returns the fraction that appear in prose more than two paragraphs away. */
    public float shareFar(int paragraph) {
        return shareFar[paragraph];
    }

    /** Returns the median {@link #share(int)} of the prose paragraphs. */
    public float median() {
        return median;
    }

    /** Returns the mean {@link #shareFar} of the previous and next paragraphs, minus the median. */
    public float neighbours(int paragraph) {
        float before = paragraph > 0 ? shareFar[paragraph - 1] : median;
        float after = paragraph + 1 < paragraphs ? shareFar[paragraph + 1] : median;
        return (before + after) / 2 - median;
    }

    /** Divides two sums of idf, or returns the default fraction if the total is 0. */
    public static float share(double some, double all) {
        return all > 0 ? (float) (some / all) : UNKNOWN;
    }

    /** Returns the weight if the number is negative, and 0 otherwise, without an unpredictable branch. */
    public static float ifNegative(int number, float weight) {
        return Float.intBitsToFloat(Float.floatToRawIntBits(weight) & number >> 31);
    }

    /** Sorts the first values in place and returns their median, or {@value #UNKNOWN} if there are none. */
    static float median(float[] values, int count) {
        Arrays.sort(values, 0, count);
        return count == 0 ? UNKNOWN : (values[(count - 1) / 2] + values[count / 2]) / 2;
    }

    private void findShares(ContentWords content, int p) {
        int own = content.isProse(p) ? 1 : 0;
        double all = 0;
        double elsewhere = 0;
        double far = 0;
        for (int i = content.first(p); i < content.end(p); i++) {
            int word = content.word(i);
            float idf = content.idf(word);
            all += idf;
            int isElsewhere = own - content.proseParagraphs(word);
            int isFar = (content.firstProse(word) - (p - NEAR)) | (p + NEAR - content.lastProse(word));
            elsewhere += ifNegative(isElsewhere, idf);
            far += ifNegative(isElsewhere & isFar, idf);
        }
        share[p] = share(elsewhere, all);
        shareFar[p] = share(far, all);
    }
}
