package org.parasift.features.cohesion;

import org.parasift.features.text.ContentWords;

/**
 * The passage around each paragraph that is the lowest outlier in some value. Passages of one to four paragraphs are
 * measured against the article's others of the same length: in standard deviations from their mean. Reusable and not thread-safe.
 */
public final class OutlierPassages {
    /** How many paragraphs the longest passage has. */
    public static final int LONGEST = 4;

    /** Added to standard deviations, for in short articles all passages may be alike. */
    private static final double LEAST_DEVIATION = 0.03;

    /** Fewer passages of one length are not compared. */
    private static final int FEWEST = 3;

    /** The value of each passage, by its first paragraph and then by its length. */
    private float[] values = new float[64 * LONGEST];

    private float[] deviation = new float[64];
    private int[] first = new int[64];
    private int[] length = new int[64];

    void clear(int paragraphs) {
        if (first.length < paragraphs) {
            int capacity = Math.max(paragraphs, 2 * first.length);
            values = new float[capacity * LONGEST];
            deviation = new float[capacity];
            first = new int[capacity];
            length = new int[capacity];
        }
    }

    /** Sets the value of a passage of {@code size} paragraphs, NaN if it has none; to be done for all before {@link #find}. */
    void set(int from, int size, float value) {
        values[from * LONGEST + size - 1] = value;
    }

    /**
     * Finds the outliers. Mean and deviation of a length are those of its passages that begin and end with prose; where there
     * are fewer than three, none of that length is looked at. A paragraph without any passage counts as one by itself, on
     * the mean.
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
        if (count < FEWEST) {
            return;
        }
        double mean = sum / count;
        double unit = Math.sqrt(Math.max(0, squares / count - mean * mean)) + LEAST_DEVIATION;
        for (int from = 0; from + size <= paragraphs; from++) {
            float own = (float) ((values[from * LONGEST + size - 1] - mean) / unit);
            for (int p = from; p < from + size; p++) {
                if (own < deviation[p]) { // which NaN is not
                    deviation[p] = own;
                    first[p] = from;
                    length[p] = size;
                }
            }
        }
    }

    /** How far the passage around a paragraph is from the mean, in standard deviations; negative if below. */
    public float deviation(int paragraph) {
        return deviation[paragraph];
    }

    /** The first paragraph of that passage. */
    public int first(int paragraph) {
        return first[paragraph];
    }

    /** Its last paragraph. */
    public int last(int paragraph) {
        return first[paragraph] + length[paragraph] - 1;
    }

    /** How many paragraphs it has. */
    public int length(int paragraph) {
        return length[paragraph];
    }
}
