package org.parasift.train.internal.metrics;

/** Sorts indexes by double values with an LSD radix sort; the JDK cannot do this without boxing. */
final class RadixSort {
    private RadixSort() {}

    /** Sorts the indexes below {@code count} by descending value, as ordered by {@link Double#compare}. The sort is stable. */
    static int[] descending(double[] values, int count) {
        long[] keys = new long[count];
        int[] order = new int[count];
        long differing = 0;
        for (int i = 0; i < count; i++) {
            long bits = Double.doubleToLongBits(values[i]);
            keys[i] = bits < 0 ? bits : bits ^ Long.MAX_VALUE; // unsigned, they ascend as values descend
            order[i] = i;
            differing |= keys[i] ^ keys[0];
        }
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            if (digit(differing, shift) != 0) {
                order = byDigit(keys, order, shift);
            }
        }
        return order;
    }

    private static int[] byDigit(long[] keys, int[] order, int shift) {
        int[] next = new int[257];
        for (long key : keys) {
            next[digit(key, shift) + 1]++;
        }
        for (int digit = 1; digit < next.length; digit++) {
            next[digit] += next[digit - 1];
        }
        int[] sorted = new int[order.length];
        for (int index : order) {
            sorted[next[digit(keys[index], shift)]++] = index;
        }
        return sorted;
    }

    private static int digit(long key, int shift) {
        return (int) (key >>> shift) & 0xFF;
    }
}
