package org.parasift.features.internal.network;

import java.util.Arrays;
import java.util.List;
import org.parasift.features.text.Buffers;

/** Compares the pretrained vector of each unit with those of the others. Reusable. */
final class Similarities {
    /** Longer units count no more than this many characters. */
    private static final int FULL_WEIGHT = 400;

    /** The most similar unit is looked for up to this distance. */
    private static final int NEAREST_RANGE = 8;

    private final int dimensions;
    private final float[] other;
    private final float[] none;

    /** Row i has the weighted sum of the vectors before unit i. */
    private float[] sums = {};

    private float[] distant = {};

    Similarities(int dimensions) {
        this.dimensions = dimensions;
        this.other = new float[dimensions];
        this.none = new float[dimensions];
    }

    void encode(List<Content> contents, List<EncodedUnit> units, int size, int openingEnd) {
        accumulate(contents, size);
        distant = Buffers.fit(distant, size);
        int prose = 0;
        for (int i = 0; i < size; i++) {
            float[] own = contents.get(i).vector;
            EncodedUnit unit = units.get(i);
            int nearStart = Math.max(0, i - SharedWords.NEAR);
            int nearEnd = Math.min(size, i + SharedWords.NEAR + 1);
            float toDistant = cosine(own, 0, nearStart, nearEnd, size);
            unit.set(Input.MEANING_REST, cosine(own, 0, i, i + 1, size));
            unit.set(Input.MEANING_DISTANT, toDistant);
            unit.set(Input.MEANING_BEFORE, cosine(own, 0, nearStart, 0, 0));
            unit.set(Input.MEANING_AFTER, cosine(own, nearEnd, size, 0, 0));
            unit.set(
                    Input.MEANING_OPENING,
                    cosine(own, 0, Math.min(i, openingEnd), Math.min(i + 1, openingEnd), openingEnd));
            unit.set(Input.MEANING_FIRST, Cosines.dot(own, i > 0 ? contents.get(0).vector : none));
            unit.set(Input.MEANING_PREVIOUS, Cosines.dot(own, i > 0 ? contents.get(i - 1).vector : none));
            unit.set(Input.MEANING_NEXT, Cosines.dot(own, i + 1 < size ? contents.get(i + 1).vector : none));
            unit.set(Input.MEANING_NEAREST, nearest(contents, i, size));
            if (contents.get(i).isProse()) {
                distant[prose++] = toDistant;
            }
        }
        Arrays.sort(distant, 0, prose);
        float median = prose == 0 ? 0 : distant[prose / 2];
        for (int i = 0; i < size; i++) {
            float toDistant = units.get(i).numbers()[Input.MEANING_DISTANT.ordinal()];
            units.get(i).set(Input.MEANING_DISTANT_ABOVE_MEDIAN, 2 * (toDistant - median));
        }
    }

    private void accumulate(List<Content> contents, int size) {
        sums = Buffers.fit(sums, (size + 1) * dimensions);
        Arrays.fill(sums, 0, dimensions, 0);
        for (int i = 0; i < size; i++) {
            Content content = contents.get(i);
            float weight = Math.min(content.length, FULL_WEIGHT) / (float) FULL_WEIGHT;
            for (int d = 0; d < dimensions; d++) {
                sums[(i + 1) * dimensions + d] = sums[i * dimensions + d] + weight * content.vector[d];
            }
        }
    }

    /** Compares a vector with the sum of two ranges of units. */
    private float cosine(float[] own, int from, int to, int secondFrom, int secondTo) {
        for (int d = 0; d < dimensions; d++) {
            other[d] = (sums[to * dimensions + d] - sums[from * dimensions + d])
                    + (sums[secondTo * dimensions + d] - sums[secondFrom * dimensions + d]);
        }
        return (float) (Cosines.dot(own, other) / Cosines.length(other));
    }

    private static float nearest(List<Content> contents, int i, int size) {
        float greatest = 0;
        for (int j = Math.max(0, i - NEAREST_RANGE); j < Math.min(size, i + NEAREST_RANGE + 1); j++) {
            if (Math.abs(i - j) > SharedWords.NEAR && contents.get(j).isProse()) {
                greatest = Math.max(greatest, Cosines.dot(contents.get(i).vector, contents.get(j).vector));
            }
        }
        return greatest;
    }
}
