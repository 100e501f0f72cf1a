package org.parasift.train.internal.tuning;

import java.util.List;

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

    public LabelOptions {
        dropLabels = List.copyOf(dropLabels);
    }
}
