package org.parasift.classify;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Holds one probability per label of a model. The values sum to 1, or are all 0 for a blank text. Immutable. */
public final class Probabilities {
    private final List<String> labels;
    private final double[] values;

    /**
     * Creates probabilities from copies of the arguments.
     *
     * @param labels the labels, sorted
     * @param values one probability per label
     * @throws IllegalArgumentException if their numbers differ
     */
    public Probabilities(List<String> labels, double[] values) {
        if (labels.size() != values.length) {
            throw new IllegalArgumentException(values.length + " probabilities for the labels " + labels);
        }
        this.labels = List.copyOf(labels);
        this.values = values.clone();
    }

    /** {@return the labels, sorted} */
    public List<String> labels() {
        return labels;
    }

    /**
     * Returns a probability by index.
     *
     * @param i the label's index in {@link #labels()}
     * @return its probability
     */
    public double get(int i) {
        return values[i];
    }

    /**
     * Returns a probability by label.
     *
     * @param label the label
     * @return its probability, or 0 if the model has no such label
     */
    public double of(String label) {
        int sorted = Collections.binarySearch(labels, label);
        int i = sorted >= 0 ? sorted : labels.indexOf(label); // the constructor does not enforce the order
        return i < 0 ? 0 : values[i];
    }

    /** {@return a copy of the probabilities, in label order} */
    public double[] toArray() {
        return values.clone();
    }

    /** Returns whether another object has the same labels and probabilities. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Probabilities that && labels.equals(that.labels) && Arrays.equals(values, that.values);
    }

    @Override
    public int hashCode() {
        return 31 * labels.hashCode() + Arrays.hashCode(values);
    }

    /** Returns a text such as {@code business 0.087, sport 0.913}. */
    @Override
    public String toString() {
        return IntStream.range(0, values.length)
                .mapToObj(i -> format(labels.get(i), values[i]))
                .collect(Collectors.joining(", "));
    }

    /** Formats a label with its probability, as all results print it. */
    static String format(String label, double probability) {
        return String.format(Locale.ROOT, "%s %.3f", label, probability);
    }
}
