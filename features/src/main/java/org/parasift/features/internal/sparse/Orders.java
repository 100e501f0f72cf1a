package org.parasift.features.internal.sparse;

import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A set of n-gram lengths from 1 to {@value #MAX}, written as {@code 1,2}.
 *
 * @param mask bit {@code n - 1} is set if the set contains {@code n}; at least one bit is set
 */
public record Orders(int mask) {
    /** The maximum n-gram length. */
    public static final int MAX = 8;

    /**
     * Validates the mask.
     *
     * @param mask the lengths, one bit each
     */
    public Orders {
        if (mask < 1 || mask >= 1 << MAX) {
            throw new IllegalArgumentException("n-gram orders are 1 to " + MAX);
        }
    }

    /**
     * {@return a set of the given lengths}
     *
     * @param lengths the n-gram lengths, in any order
     */
    public static Orders of(int... lengths) {
        int mask = 0;
        for (int length : lengths) {
            if (length < 1 || length > MAX) {
                throw new IllegalArgumentException("n-gram order " + length + " (expected 1 to " + MAX + ")");
            }
            mask |= 1 << (length - 1);
        }
        return new Orders(mask);
    }

    /** The inverse of {@link #toString()}. */
    public static Orders parse(String text) {
        String[] parts = text.split(",", -1);
        for (int i = 0; i < parts.length; i++) {
            if (!parts[i].matches("[1-8]") || (i > 0 && parts[i].compareTo(parts[i - 1]) <= 0)) {
                throw new IllegalArgumentException(
                        "orders '" + text + "' (expected ascending numbers from 1 to " + MAX + ", such as 1,2)");
            }
        }
        return of(Arrays.stream(parts).mapToInt(Integer::parseInt).toArray());
    }

    /**
     * {@return whether the set contains a length}
     *
     * @param length the n-gram length
     */
    public boolean has(int length) {
        return (mask >>> (length - 1) & 1) != 0;
    }

    /** {@return the largest length in the set} */
    public int longest() {
        return 32 - Integer.numberOfLeadingZeros(mask);
    }

    @Override
    public String toString() {
        return IntStream.rangeClosed(1, MAX)
                .filter(this::has)
                .mapToObj(String::valueOf)
                .collect(Collectors.joining(","));
    }
}
