package org.parasift.features.internal.cohesion;

import java.util.Arrays;
import org.parasift.features.internal.text.Buffers;

/** Tracks each paragraph's three highest cosines with other paragraphs. Reusable and not thread-safe. */
public final class NearestParagraphs {
    /** The default cosine for a paragraph that is compared with no other. */
    private static final float NONE = 0.2f;

    private int[] count = new int[64];
    private float[] first = new float[64];
    private float[] second = new float[64];
    private float[] third = new float[64];

    void clear(int paragraphs) {
        count = Buffers.zeroed(count, paragraphs);
        first = Buffers.fit(first, paragraphs);
        second = Buffers.fit(second, paragraphs);
        third = Buffers.fit(third, paragraphs);
        Arrays.fill(first, 0, paragraphs, Float.NEGATIVE_INFINITY);
        Arrays.fill(second, 0, paragraphs, Float.NEGATIVE_INFINITY);
        Arrays.fill(third, 0, paragraphs, Float.NEGATIVE_INFINITY);
    }

    void add(int p, float cosine) {
        count[p]++;
        // An insertion sort without branches, which similar cosines would make unpredictable.
        third[p] = Math.max(third[p], Math.min(second[p], cosine));
        second[p] = Math.max(second[p], Math.min(first[p], cosine));
        first[p] = Math.max(first[p], cosine);
    }

    /** Returns the highest cosine of a paragraph. */
    public float greatest(int p) {
        return count[p] == 0 ? NONE : first[p];
    }

    /** Returns the mean of the three highest cosines, or of all if there are fewer. */
    public float meanOfThree(int p) {
        return switch (count[p]) {
            case 0 -> NONE;
            case 1 -> first[p];
            case 2 -> (first[p] + second[p]) / 2;
            default -> (first[p] + second[p] + third[p]) / 3;
        };
    }
}
