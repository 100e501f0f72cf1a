package org.parasift.train.internal.metrics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the position of a label in constant time. */
public final class LabelIndex {
    private final List<String> labels;
    private final Map<String, Integer> positions = new HashMap<>();

    public LabelIndex(List<String> labels) {
        this.labels = labels;
        for (int label = 0; label < labels.size(); label++) {
            positions.putIfAbsent(labels.get(label), label);
        }
    }

    /** Returns the position of a label, or throws an {@link IllegalArgumentException} if it is unknown. */
    public int of(String label) {
        Integer position = positions.get(label);
        if (position == null) {
            throw new IllegalArgumentException("label " + label + " is not among " + labels);
        }
        return position;
    }
}
