package org.parasift.classify.internal.parts.settings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Marks, in its manifest, a model that may clean only after the user has named the label to remove. A model from scratch
 * that has seen no article takes quotations and details of a story for spam, and a label called {@code spam} does not say
 * that it was meant for cleaning.
 */
public final class DropLabelRequirement {
    public static final String KEY = "dropLabel";
    public static final String REQUIRED = "must be named";
    private static final String NAMED = "named";

    private DropLabelRequirement() {}

    /** Returns whether a model's label to remove has yet to be named. */
    public static boolean isIn(Map<String, String> manifest) {
        return REQUIRED.equals(manifest.get(KEY));
    }

    /** Returns a copy of a manifest with the requirement. */
    public static SortedMap<String, String> addedTo(Map<String, String> manifest) {
        return with(manifest, REQUIRED);
    }

    /** Returns a copy of a manifest in which the requirement is met. */
    public static SortedMap<String, String> metIn(Map<String, String> manifest) {
        return with(manifest, NAMED);
    }

    private static SortedMap<String, String> with(Map<String, String> manifest, String value) {
        SortedMap<String, String> entries = new TreeMap<>(manifest);
        entries.put(KEY, value);
        return entries;
    }

    /**
     * Says why a model may not clean, and how to train one that may.
     *
     * @param howToTrain trains a cleaner in the caller's interface, as in {@code run: parasift train DATA --drop-label spam}
     * @param howToName names the label in the caller's interface, as in {@code pass --drop-label spam}
     * @return the message, or nothing if the model may clean
     */
    public static Optional<String> refusal(
            Map<String, String> manifest, List<String> labels, String howToTrain, String howToName) {
        if (!isIn(manifest)) {
            return Optional.empty();
        }
        return Optional.of("the model was trained from scratch on single texts and has seen no article, so it would"
                + " remove parts of the story. To train a cleaner, "
                + (labels.size() > 2 ? "merge the labels other than spam into one, and " : "")
                + howToTrain + ". To clean with this model regardless, "
                + howToName);
    }
}
