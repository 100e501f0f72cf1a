package org.parasift.train.internal.tuning;

import java.util.List;
import java.util.Map;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Says how a trained model is to use its labels.
 *
 * @param choosesThresholds whether training selects label thresholds; otherwise the most probable label is predicted
 * @param dropLabels the labels that cleaning removes; if empty, it removes {@code spam}
 */
public record LabelOptions(boolean choosesThresholds, List<String> dropLabels) {

    public static final LabelOptions DEFAULT = new LabelOptions(true, List.of());
    public static final LabelOptions MOST_PROBABLE = new LabelOptions(false, List.of());

    /** The manifest key that says how the label thresholds were selected. */
    public static final String THRESHOLDS = "labelThresholds";

    /** The value of that key if none were selected, although a run from scratch would select some. */
    public static final String NO_THRESHOLDS = "none: the model is for cleaning";

    public LabelOptions {
        dropLabels = List.copyOf(dropLabels);
    }

    /** Returns whether the run that wrote a manifest selected label thresholds. */
    public static boolean hasSelectedThresholds(Map<String, String> manifest) {
        return !manifest.getOrDefault(THRESHOLDS, NO_THRESHOLDS).equals(NO_THRESHOLDS);
    }

    /**
     * Finds the given names among some labels. Unless a label matches exactly, case is ignored, and {@code 1} equals {@code 1.0}.
     *
     * @param option the name of the option in messages
     * @throws IllegalArgumentException if a name is unknown, or no label would be kept
     */
    public static List<String> resolve(String option, List<String> given, List<String> labels) {
        List<String> found = given.stream()
                .map(name -> resolve(option, name, labels))
                .distinct()
                .toList();
        if (found.size() == labels.size()) {
            throw new IllegalArgumentException(option + " names every label (expected at least one to keep)");
        }
        return found;
    }

    private static String resolve(String option, String name, List<String> labels) {
        if (labels.contains(name)) {
            return name;
        }
        return labels.stream()
                .filter(label -> withoutZeroFraction(label).equalsIgnoreCase(withoutZeroFraction(name)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(option + " " + MalformedDataException.quote(name)
                        + " (expected one of " + String.join(", ", labels)
                        + (option.startsWith("--") ? "; repeat the option for several)" : ")")));
    }

    /** pandas writes a column of integers as floats if it has gaps. */
    private static String withoutZeroFraction(String label) {
        return label.replaceFirst("^(-?[0-9]+)\\.0+$", "$1");
    }
}
