package org.parasift.classify.internal.parts.settings;

import java.util.List;

/**
 * The names that a model shows for its labels {@code on-topic} and {@code spam}.
 *
 * <p>The passes rely on spam being the second label, but users see labels in sorted order, in which {@code drop} precedes
 * {@code keep}. A model therefore computes with the standard labels, and only its results are renamed and reordered.
 */
public record LabelNames(String story, String spam) {
    /** Changes nothing, whichever labels a model has. */
    public static final LabelNames STANDARD = new LabelNames("on-topic", "spam");

    public LabelNames {
        if (story.isEmpty() || spam.isEmpty() || story.equals(spam)) {
            throw new IllegalArgumentException(
                    "label names '" + story + "' and '" + spam + "' (expected two different names)");
        }
    }

    public boolean isStandard() {
        return equals(STANDARD);
    }

    /** Returns the name of a standard label. Any other label stays as it is. */
    public String named(String label) {
        return label.equals(STANDARD.story) ? story : label.equals(STANDARD.spam) ? spam : label;
    }

    /** Returns the standard label that has a name. Any other label stays as it is. */
    public String standard(String name) {
        return name.equals(story) ? STANDARD.story : name.equals(spam) ? STANDARD.spam : name;
    }

    /** Returns the sorted names of the standard labels. */
    public List<String> named(List<String> labels) {
        return isStandard() ? labels : reordered(List.of(story, spam));
    }

    /** Converts a label's index among the sorted names to that among the standard labels, or back. */
    public int index(int label) {
        return isReversed() ? 1 - label : label;
    }

    /** Converts one value per label from one order to the other. An empty list stays empty. */
    public <T> List<T> reordered(List<T> values) {
        return isReversed() && values.size() == 2 ? List.of(values.get(1), values.get(0)) : values;
    }

    /** Converts probabilities to the order of the names. The result may be the same array. */
    public double[] reordered(double[] values) {
        return isReversed() ? new double[] {values[1], values[0]} : values;
    }

    private boolean isReversed() {
        return story.compareTo(spam) > 0;
    }
}
