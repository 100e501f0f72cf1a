package org.parasift.features.cohesion;

import java.util.Arrays;

/** The three greatest cosines of each paragraph with others. Reusable and not thread-safe. */
public final class NearestParagraphs {
    /** In place of the cosines of a paragraph that is compared with none. */
    private static final float NONE = 0.2f;

    private int[] count = new int[64];
    private float[] first = new float[64];
    private float[] second = new float[64];
    private float[] third = new float[64];

    /** Forgets everything. */
    void clear(int paragraphs) {
        if (count.length < paragraphs) {
            int capacity = Math.max(paragraphs, 2 * count.length);
            count = new int[capacity];
            first = new float[capacity];
            second = new float[capacity];
            third = new float[capacity];
        }
        Arrays.fill(count, 0, paragraphs, 0);
        Arrays.fill(first, 0, paragraphs, Float.NEGATIVE_INFINITY);
        Arrays.fill(second, 0, paragraphs, Float.NEGATIVE_INFINITY);
        Arrays.fill(third, 0, paragraphs, Float.NEGATIVE_INFINITY);
    }

    /** Enters a cosine; they come in any order. */
    void add(int p, float cosine) {
        count[p]++;
        if (cosine > third[p]) {
            if (cosine > first[p]) {
                third[p] = second[p];
                second[p] = first[p];
                first[p] = cosine;
            } else if (cosine > second[p]) {
                third[p] = second[p];
                second[p] = cosine;
            } else {
                third[p] = cosine;
            }
        }
    }

    /** The greatest cosine of a paragraph. */
    public float greatest(int p) {
        return count[p] == 0 ? NONE : first[p];
    }

    /** The mean of the greatest three, or of as many as there are. */
    public float meanOfThree(int p) {
        return switch (count[p]) {
            case 0 -> NONE;
            case 1 -> first[p];
            case 2 -> (first[p] + second[p]) / 2;
            default -> (first[p] + second[p] + third[p]) / 3;
        };
    }
}
