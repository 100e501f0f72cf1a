package org.parasift.features.internal.network;

import java.util.List;
import org.parasift.features.internal.hash.DistinctKeys;
import org.parasift.features.internal.text.Buffers;

/** Measures how many of each unit's words also occur in other units. Reusable. */
final class SharedWords {
    /** Units that are at most this far apart may be one insertion, which must not vouch for itself. */
    static final int NEAR = 2;

    private final DistinctKeys stems = new DistinctKeys();

    // By the number of the stem.
    private int[] firstUnit = {};
    private int[] lastUnit = {};
    private int[] proseUnits = {};
    private int[] visitedBy = {};
    private int[] inNext = {};

    void encode(List<UnitSummary> summaries, List<EncodedUnit> units, int size, int openingEnd) {
        index(summaries, size);
        for (int i = 0; i < size; i++) {
            for (int w = 0; i + 1 < size && w < summaries.get(i + 1).words; w++) {
                inNext[summaries.get(i + 1).stemNumbers[w]] = i + 1;
            }
            compare(i, summaries.get(i), units.get(i), openingEnd);
        }
    }

    private void index(List<UnitSummary> summaries, int size) {
        int words = 0;
        for (int i = 0; i < size; i++) {
            words += summaries.get(i).words;
        }
        stems.clear(words);
        firstUnit = Buffers.fit(firstUnit, words);
        lastUnit = Buffers.fit(lastUnit, words);
        proseUnits = Buffers.zeroed(proseUnits, words);
        visitedBy = Buffers.zeroed(visitedBy, words);
        inNext = Buffers.zeroed(inNext, words);
        for (int i = 0; i < size; i++) {
            UnitSummary summary = summaries.get(i);
            for (int w = 0; w < summary.words; w++) {
                int known = stems.size();
                int stem = stems.number(summary.stems[w]);
                summary.stemNumbers[w] = stem;
                if (stem == known) {
                    firstUnit[stem] = i;
                }
                if (summary.isProse() && (stem == known || lastUnit[stem] != i)) {
                    proseUnits[stem]++;
                }
                lastUnit[stem] = i;
            }
        }
    }

    private void compare(int i, UnitSummary summary, EncodedUnit unit, int openingEnd) {
        float[] numbers = unit.numbers();
        int own = summary.isProse() ? 1 : 0;
        float total = 0;
        for (int w = 0; w < summary.words; w++) {
            int stem = summary.stemNumbers[w];
            if (visitedBy[stem] == i + 1) {
                continue;
            }
            float weight = summary.weights[w];
            int first = firstUnit[stem];
            int inProse = less(own, proseUnits[stem]);
            int farBefore = less(first, i - NEAR);
            int farAfter = less(i + NEAR, lastUnit[stem]);
            total += weight;
            add(numbers, Input.COHESION_ANYWHERE, less(first, lastUnit[stem]), weight);
            add(numbers, Input.COHESION_IN_PROSE, inProse, weight);
            add(numbers, Input.COHESION_OFTEN_IN_PROSE, less(own + 2, proseUnits[stem]), weight);
            add(numbers, Input.COHESION_BEFORE, less(first, i), weight);
            add(numbers, Input.COHESION_PREVIOUS, less(0, i) & less(i - 1, visitedBy[stem]), weight);
            add(numbers, Input.COHESION_NEXT, less(i, inNext[stem]), weight);
            add(numbers, Input.COHESION_DISTANT, farBefore | farAfter, weight);
            add(numbers, Input.COHESION_DISTANT_BEFORE, farBefore, weight);
            add(numbers, Input.COHESION_DISTANT_AFTER, farAfter, weight);
            add(numbers, Input.COHESION_OPENING, less(first, openingEnd), weight);
            if (summary.isName[w]) {
                add(numbers, Input.COHESION_SHARED_NAMES, inProse, 1);
                add(numbers, Input.COHESION_OWN_NAMES, 1 - inProse, 1);
                add(numbers, Input.COHESION_DISTANT_NAMES, farBefore | farAfter, 1);
                add(numbers, Input.COHESION_LOCAL_NAMES, 1 - (farBefore | farAfter), 1);
            }
            visitedBy[stem] = i + 1;
        }
        scale(numbers, total);
    }

    /** Returns 1 if the first number is less, and otherwise 0. Branches on these comparisons would be mispredicted. */
    private static int less(int first, int second) {
        return (first - second) >>> 31;
    }

    private static void add(float[] numbers, Input input, int times, float weight) {
        numbers[input.ordinal()] += times * weight;
    }

    /** Converts the sums of weights to fractions, and bounds the counts of names. */
    private static void scale(float[] numbers, float total) {
        for (int input = Input.COHESION_ANYWHERE.ordinal(); input <= Input.COHESION_OPENING.ordinal(); input++) {
            numbers[input] *= 2 / (total + 1e-3f);
        }
        numbers[Input.COHESION_EVIDENCE.ordinal()] = total / (total + 20);
        for (int input = Input.COHESION_SHARED_NAMES.ordinal();
                input <= Input.COHESION_LOCAL_NAMES.ordinal();
                input++) {
            numbers[input] = Scales.log((long) numbers[input], 6);
        }
    }
}
