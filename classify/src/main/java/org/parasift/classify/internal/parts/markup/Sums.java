package org.parasift.classify.internal.parts.markup;

import java.util.function.IntToDoubleFunction;

final class Sums {
    private final double[] before;

    Sums(int count, IntToDoubleFunction value) {
        before = new double[count + 1];
        for (int i = 0; i < count; i++) {
            before[i + 1] = before[i] + value.applyAsDouble(i);
        }
    }

    /** Returns the sum over a range, which is clipped to the page; {@code to} is exclusive. */
    double of(int from, int to) {
        int last = before.length - 1;
        return before[Math.max(0, Math.min(to, last))] - before[Math.max(0, Math.min(from, last))];
    }

    double at(int block) {
        return of(block, block + 1);
    }

    double total() {
        return before[before.length - 1];
    }

    /** Returns the start and exclusive end of the range with the greatest sum. */
    int[] bestRange() {
        int[] best = {0, 0};
        int lowest = 0;
        for (int end = 1; end < before.length; end++) {
            if (of(lowest, end) > of(best[0], best[1])) {
                best = new int[] {lowest, end};
            }
            lowest = before[end] < before[lowest] ? end : lowest;
        }
        return best;
    }

    /** Returns a range's fraction of the page total. */
    double fraction(int from, int to) {
        return of(from, to) / (total() + 1);
    }
}
