package org.parasift.classify.internal.math.weights;

import java.util.Arrays;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The probabilities from which some labels are predicted, as the user has set them. Immutable and thread-safe. */
public final class FixedThresholds {
    public static final FixedThresholds NONE = new FixedThresholds(new double[0]);

    /** By label index, up to the last label that has a threshold; NaN for the others. */
    private final double[] thresholds;

    private final int count;

    private FixedThresholds(double[] thresholds) {
        this.thresholds = thresholds;
        this.count = (int) Arrays.stream(thresholds).filter(Double::isFinite).count();
    }

    /** Sets the threshold of a label, and throws {@link IllegalArgumentException} unless it is from 0 to 1. */
    public FixedThresholds with(int label, double probability) {
        if (!(probability >= 0 && probability <= 1)) {
            throw new IllegalArgumentException("threshold " + probability + " (expected 0 to 1)");
        }
        double[] changed = Arrays.copyOf(thresholds, Math.max(thresholds.length, label + 1));
        Arrays.fill(changed, thresholds.length, changed.length, Double.NaN);
        changed[label] = probability;
        return new FixedThresholds(changed);
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /** Returns the number of labels that have a threshold. */
    public int count() {
        return count;
    }

    public boolean has(int label) {
        return label < thresholds.length && !Double.isNaN(thresholds[label]);
    }

    /** Returns the threshold of a label that {@linkplain #has has} one. */
    public double of(int label) {
        return thresholds[label];
    }

    /** Returns the most probable of the labels that reach their thresholds, or -1. */
    int mostProbableReached(double[] probabilities) {
        int best = -1;
        for (int label = 0; label < thresholds.length; label++) {
            if (probabilities[label] >= thresholds[label] && (best < 0 || probabilities[label] > probabilities[best])) {
                best = label;
            }
        }
        return best;
    }

    /** Returns the thresholds by the names of their labels. */
    public SortedMap<String, Double> byName(IntFunction<String> names) {
        SortedMap<String, Double> named = new TreeMap<>();
        for (int label = 0; label < thresholds.length; label++) {
            if (has(label)) {
                named.put(names.apply(label), thresholds[label]);
            }
        }
        return Collections.unmodifiableSortedMap(named);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FixedThresholds that && Arrays.equals(thresholds, that.thresholds);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(thresholds);
    }

    @Override
    public String toString() {
        return Arrays.toString(thresholds);
    }
}
