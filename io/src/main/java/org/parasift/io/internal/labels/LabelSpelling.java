package org.parasift.io.internal.labels;

import java.util.List;
import org.parasift.io.internal.problem.Quoting;

/** Finds the label that the value of an option names. */
public final class LabelSpelling {
    /** A message lists at most this many labels. */
    private static final int LISTED = 20;

    private LabelSpelling() {}

    /**
     * Finds a name among some labels. Unless a label matches exactly, case is ignored, and {@code 1} equals {@code 1.0}.
     *
     * @param option the name of the option in messages
     * @param advice follows the list of labels in a message
     * @throws IllegalArgumentException if the name is unknown
     */
    public static String find(String option, String name, List<String> labels, String advice) {
        if (labels.contains(name)) {
            return name;
        }
        return labels.stream()
                .filter(label -> withoutZeroFraction(label).equalsIgnoreCase(withoutZeroFraction(name)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        option + " " + Quoting.quote(name) + " (expected one of " + list(labels) + advice + ")"));
    }

    /**
     * Finds the labels to drop among some labels, as {@link #find} does.
     *
     * @param option the name of the option in messages
     * @throws IllegalArgumentException if a name is unknown, or no label would be kept
     */
    public static List<String> findDropped(String option, List<String> given, List<String> labels) {
        String advice = option.startsWith("--") ? "; repeat the option for several" : "";
        List<String> found = given.stream()
                .map(name -> find(option, name, labels, advice))
                .distinct()
                .toList();
        if (found.size() == labels.size()) {
            throw new IllegalArgumentException(option + " names every label (expected at least one to keep)");
        }
        return found;
    }

    /** Lists labels for a message. */
    public static String list(List<String> labels) {
        return String.join(", ", labels.subList(0, Math.min(LISTED, labels.size())))
                + (labels.size() > LISTED ? " and " + (labels.size() - LISTED) + " more" : "");
    }

    /** pandas writes a column of integers as floats if it has gaps. */
    private static String withoutZeroFraction(String label) {
        return label.replaceFirst("^(-?[0-9]+)\\.0+$", "$1");
    }
}
