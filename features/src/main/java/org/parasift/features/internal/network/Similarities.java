package org.parasift.features.internal.network;

import java.util.Arrays;
import java.util.List;
import org.parasift.features.internal.text.Buffers;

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
    private float[][] sums = {};

    private float[] distant = {};
    private float[] nearest = {};

    Similarities(int dimensions) {
        this.dimensions = dimensions;
        this.other = new float[dimensions];
        this.none = new float[dimensions];
    }

    void encode(List<UnitSummary> summaries, List<EncodedUnit> units, int size, int openingEnd) {
        accumulate(summaries, size);
        findNearest(summaries, size);
        distant = Buffers.fit(distant, size);
        int prose = 0;
        for (int i = 0; i < size; i++) {
            float[] own = summaries.get(i).vector;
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
            unit.set(Input.MEANING_FIRST, Cosines.dot(own, i > 0 ? summaries.get(0).vector : none));
            unit.set(Input.MEANING_PREVIOUS, Cosines.dot(own, i > 0 ? summaries.get(i - 1).vector : none));
            unit.set(Input.MEANING_NEXT, Cosines.dot(own, i + 1 < size ? summaries.get(i + 1).vector : none));
            unit.set(Input.MEANING_NEAREST, nearest[i]);
            if (summaries.get(i).isProse()) {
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

    private void accumulate(List<UnitSummary> summaries, int size) {
        if (sums.length <= size) {
            sums = new float[Math.max(size + 1, 2 * sums.length)][dimensions];
        }
        for (int i = 0; i < size; i++) {
            UnitSummary summary = summaries.get(i);
            float weight = Math.min(summary.length, FULL_WEIGHT) / (float) FULL_WEIGHT;
            float[] before = sums[i];
            float[] after = sums[i + 1];
            for (int d = 0; d < dimensions; d++) {
                after[d] = before[d] + weight * summary.vector[d];
            }
        }
    }

    /** Compares a vector with the sum of two ranges of units. */
    private float cosine(float[] own, int from, int to, int secondFrom, int secondTo) {
        float[] start = sums[from];
        float[] end = sums[to];
        float[] secondStart = sums[secondFrom];
        float[] secondEnd = sums[secondTo];
        for (int d = 0; d < dimensions; d++) {
            other[d] = (end[d] - start[d]) + (secondEnd[d] - secondStart[d]);
        }
        return (float) (Cosines.dot(own, other) / Cosines.length(other));
    }

    /** Finds each unit's greatest similarity to a unit of prose in its surroundings. Each pair is compared once. */
    private void findNearest(List<UnitSummary> summaries, int size) {
        nearest = Buffers.zeroed(nearest, size);
        for (int i = 0; i < size; i++) {
            UnitSummary first = summaries.get(i);
            for (int j = i + SharedWords.NEAR + 1; j < Math.min(size, i + NEAREST_RANGE + 1); j++) {
                UnitSummary second = summaries.get(j);
                float similarity = Cosines.dot(first.vector, second.vector);
                nearest[i] = Math.max(nearest[i], second.isProse() ? similarity : 0);
                nearest[j] = Math.max(nearest[j], first.isProse() ? similarity : 0);
            }
        }
    }
}
