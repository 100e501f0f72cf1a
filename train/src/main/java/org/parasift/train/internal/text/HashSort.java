package org.parasift.train.internal.text;

/**
 * Sorts hashes with a radix sort that starts at the highest bits. Their bits are evenly spread, so one or two passes leave
 * only a few in each bucket. The time is linear for any values.
 */
public final class HashSort {
    /** Up to this many values are sorted by insertion. */
    private static final int FEW = 16;

    /** The buckets of a wider digit would not stay in the cache. */
    private static final int MAX_DIGIT_BITS = 11;

    private HashSort() {}

    /** Sorts in ascending signed order, as {@link java.util.Arrays#sort(long[])} does. */
    public static void sort(long[] hashes) {
        sort(hashes, 0, hashes.length, Long.SIZE, new long[hashes.length]);
    }

    /** Sorts a range whose values differ only in so many low bits. */
    private static void sort(long[] hashes, int from, int to, int bits, long[] scratch) {
        if (to - from <= FEW || bits == 0) {
            insertionSort(hashes, from, to);
            return;
        }
        int digitBits =
                Math.min(Math.min(MAX_DIGIT_BITS, bits), Integer.SIZE - Integer.numberOfLeadingZeros(to - from));
        int shift = bits - digitBits;
        int start = from;
        for (int end : distribute(hashes, from, to, shift, 1 << digitBits, scratch)) {
            if (end - start > FEW) {
                sort(hashes, start, end, shift, scratch);
            }
            start = end;
        }
        insertionSort(hashes, from, to); // moves values only within the small buckets
    }

    /** Orders a range by one digit, and returns the end of each bucket. */
    private static int[] distribute(long[] hashes, int from, int to, int shift, int buckets, long[] scratch) {
        int[] next = new int[buckets];
        for (int i = from; i < to; i++) {
            next[digit(hashes[i], shift, buckets)]++;
        }
        int start = from;
        for (int bucket = 0; bucket < buckets; bucket++) {
            int size = next[bucket];
            next[bucket] = start;
            start += size;
        }
        for (int i = from; i < to; i++) {
            scratch[next[digit(hashes[i], shift, buckets)]++] = hashes[i];
        }
        System.arraycopy(scratch, from, hashes, from, to - from);
        return next;
    }

    /** Flipping the sign puts negative values first. */
    private static int digit(long hash, int shift, int buckets) {
        return (int) ((hash ^ Long.MIN_VALUE) >>> shift) & (buckets - 1);
    }

    private static void insertionSort(long[] hashes, int from, int to) {
        for (int i = from + 1; i < to; i++) {
            long hash = hashes[i];
            int at = i;
            while (at > from && hashes[at - 1] > hash) {
                hashes[at] = hashes[at - 1];
                at--;
            }
            hashes[at] = hash;
        }
    }
}
