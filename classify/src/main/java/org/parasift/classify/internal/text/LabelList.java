package org.parasift.classify.internal.text;

import java.util.List;

/** Lists a model's labels for its description, which stays short even if there are thousands. */
public final class LabelList {
    private static final int MAX_NAMED = 10;

    private LabelList() {}

    /** Returns the first labels, and the number of the others. */
    public static String of(List<String> labels) {
        int named = Math.min(MAX_NAMED, labels.size());
        String rest = named < labels.size() ? " and " + (labels.size() - named) + " more" : "";
        return String.join(", ", labels.subList(0, named)) + rest;
    }

    /** Returns the index of a label, and throws {@link IllegalArgumentException} if a model's labels lack it. */
    public static int indexOf(String label, List<String> labels) {
        int index = labels.indexOf(label);
        if (index < 0) {
            throw new IllegalArgumentException(
                    "the model has no label '" + label + "' (its labels: " + of(labels) + ")");
        }
        return index;
    }
}
