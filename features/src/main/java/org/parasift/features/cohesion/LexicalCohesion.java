package org.parasift.features.cohesion;

import java.util.Arrays;
import org.parasift.features.text.ContentWords;

/**
 * Computes the idf-weighted fraction of each paragraph's content words that also appear elsewhere in the article. It is
 * low for text from an unrelated article. Reusable and not thread-safe.
 */
public final class LexicalCohesion {
    /** What is taken for the share of a paragraph without content words, and of an article without prose. */
    private static final float UNKNOWN = 0.3f;

    /** Paragraphs up to this distance are near. */
    private static final int NEAR = 2;

    private int paragraphs;
    private float[] share = new float[64];
    private float[] shareFar = new float[64];
    private float[] sorted = new float[64];
    private float median;

    /** Compares the paragraphs of an article. */
    public void find(ContentWords content, int count) {
        paragraphs = count;
        if (share.length < paragraphs) {
            int capacity = Math.max(paragraphs, 2 * share.length);
            share = new float[capacity];
            shareFar = new float[capacity];
            sorted = new float[capacity];
        }
        int prose = 0;
        for (int p = 0; p < paragraphs; p++) {
            findShares(content, p);
            if (content.isProse(p)) {
                sorted[prose++] = share[p];
            }
        }
        median = median(sorted, prose);
    }

    /** The share of a paragraph's words that prose elsewhere in the article has. */
    public float share(int paragraph) {
        return share[paragraph];
    }

    /** The share that prose more than two paragraphs away has. */
    public float shareFar(int paragraph) {
        return shareFar[paragraph];
    }

    /** The median of the shares of all prose paragraphs. */
    public float median() {
        return median;
    }

    /** The mean share of the paragraphs before and after that prose far from them has, above the median. */
    public float neighbours(int paragraph) {
        float before = paragraph > 0 ? shareFar[paragraph - 1] : median;
        float after = paragraph + 1 < paragraphs ? shareFar[paragraph + 1] : median;
        return (before + after) / 2 - median;
    }

    /** The share that some words have in all words of a paragraph, both given as sums of idf. */
    public static float share(double some, double all) {
        return all > 0 ? (float) (some / all) : UNKNOWN;
    }

    /** The weight if the number is negative, else 0; without a branch, which would often be mispredicted. */
    public static float ifNegative(int number, float weight) {
        return Float.intBitsToFloat(Float.floatToRawIntBits(weight) & number >> 31);
    }

    /** The median of the first values of an array, which are sorted for it; {@value #UNKNOWN} of none. */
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
