package org.parasift.train.internal.metrics;

/** The values from {@code low} to {@code high}. */
public record Range(double low, double high) {
    /** The standard errors on each side of a 95% interval of a normal distribution. */
    static final double Z = 1.96;

    /** Returns the values within a margin of a value. */
    static Range around(double value, double margin) {
        return new Range(value - margin, value + margin);
    }

    /** Returns the smallest range that contains both. */
    public Range union(Range other) {
        return new Range(Math.min(low, other.low), Math.max(high, other.high));
    }

    /** Returns the part between 0 and 1. */
    Range clamped() {
        return new Range(Math.max(0, low), Math.min(1, high));
    }

    /** Converts a range of the Jaccard index J to that of F1, which is 2J / (1 + J). */
    Range jaccardToF1() {
        return new Range(2 * low / (1 + low), 2 * high / (1 + high));
    }
}
