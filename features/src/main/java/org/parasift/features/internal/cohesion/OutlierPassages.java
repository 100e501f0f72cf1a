package org.parasift.features.internal.cohesion;

import org.parasift.features.internal.text.Buffers;
import org.parasift.features.internal.text.ContentWords;

/**
 * Finds the lowest-scoring passage of one to four paragraphs around each paragraph. Each passage's value is
 * standardized against the article's passages of the same length. Reusable and not thread-safe.
 */
public final class OutlierPassages {
    /** The maximum number of paragraphs in a passage. */
    public static final int LONGEST = 4;

    /** Added to standard deviations, because all passages of a short article may have the same value. */
    private static final double MIN_DEVIATION = 0.03;

    private static final int MIN_PASSAGES = 3;

    /** The value of each passage, indexed by first paragraph and then by length. */
    private float[] values = new float[64 * LONGEST];

    private float[] deviation = new float[64];
    private int[] first = new int[64];
    private int[] length = new int[64];

    void clear(int paragraphs) {
        values = Buffers.fit(values, paragraphs * LONGEST);
        deviation = Buffers.fit(deviation, paragraphs);
        first = Buffers.fit(first, paragraphs);
        length = Buffers.fit(length, paragraphs);
    }

    /** Sets the value of a passage, or NaN if it has none. All passages must be set before {@link #find}. */
    void set(int from, int size, float value) {
        values[from * LONGEST + size - 1] = value;
    }

    /**
     * Finds the outliers. The mean and deviation for each length come from the passages that start and end with prose,
     * and a length with fewer than three is skipped. A paragraph in no passage forms its own, with deviation 0.
     */
    void find(ContentWords content, int paragraphs) {
        for (int p = 0; p < paragraphs; p++) {
            deviation[p] = Float.POSITIVE_INFINITY;
            first[p] = p;
            length[p] = 1;
        }
        for (int size = 1; size <= Math.min(LONGEST, paragraphs); size++) {
            findOfSize(content, paragraphs, size);
        }
        for (int p = 0; p < paragraphs; p++) {
            deviation[p] = deviation[p] == Float.POSITIVE_INFINITY ? 0 : deviation[p];
        }
    }

    private void findOfSize(ContentWords content, int paragraphs, int size) {
        double sum = 0;
        double squares = 0;
        int count = 0;
        for (int from = 0; from + size <= paragraphs; from++) {
            double value = values[from * LONGEST + size - 1];
            if (!Double.isNaN(value) && content.isProse(from) && content.isProse(from + size - 1)) {
                sum += value;
                squares += value * value;
                count++;
            }
        }
        if (count < MIN_PASSAGES) {
            return;
        }
        double mean = sum / count;
        double unit = Math.sqrt(Math.max(0, squares / count - mean * mean)) + MIN_DEVIATION;
        for (int from = 0; from + size <= paragraphs; from++) {
            float own = (float) ((values[from * LONGEST + size - 1] - mean) / unit);
            for (int p = from; p < from + size; p++) {
                if (own < deviation[p]) { // false for NaN
                    deviation[p] = own;
                    first[p] = from;
                    length[p] = size;
                }
            }
        }
    }

    /** Returns the z-score of the passage around a paragraph. */
    public float deviation(int paragraph) {
        return deviation[paragraph];
    }

    public int first(int paragraph) {
        return first[paragraph];
    }

    public int last(int paragraph) {
        return first[paragraph] + length[paragraph] - 1;
    }

    /** Returns the number of paragraphs in the passage around a paragraph. */
    public int length(int paragraph) {
        return length[paragraph];
    }
}
