package org.parasift.train.internal.tuning;

import java.util.List;
import java.util.Map;
import org.parasift.io.internal.labels.UserThresholds;
import org.parasift.train.corpus.Corpus;

/**
 * Says how a trained model is to use its labels.
 *
 * @param choosesThresholds whether training selects label thresholds; otherwise the most probable label is predicted
 * @param dropLabels the labels that cleaning removes; if empty, it removes {@code spam}
 * @param thresholds these take precedence over the selected ones
 */
public record LabelOptions(boolean choosesThresholds, List<String> dropLabels, UserThresholds thresholds) {

    public static final LabelOptions DEFAULT = new LabelOptions(true, List.of());
    public static final LabelOptions MOST_PROBABLE = new LabelOptions(false, List.of());

    /** The manifest key that says how the label thresholds were selected. */
    public static final String THRESHOLDS = "labelThresholds";

    /** The value of that key if none were selected, although a run from scratch would select some. */
    public static final String NO_THRESHOLDS = "none: the model is for cleaning";

    public LabelOptions {
        dropLabels = List.copyOf(dropLabels);
    }

    /** Creates options without thresholds of the user's. */
    public LabelOptions(boolean choosesThresholds, List<String> dropLabels) {
        this(choosesThresholds, dropLabels, UserThresholds.NONE);
    }

    public LabelOptions withDropLabels(List<String> other) {
        return new LabelOptions(choosesThresholds, other, thresholds);
    }

    public LabelOptions withThresholds(UserThresholds other) {
        return new LabelOptions(choosesThresholds, dropLabels, other);
    }

    /** Returns a copy with which training selects no thresholds. Those of the user still apply. */
    public LabelOptions withoutSelection() {
        return new LabelOptions(false, dropLabels, thresholds);
    }

    /** Articles of on-topic and spam get no selected thresholds, because their model is for cleaning. */
    public LabelOptions suitedTo(Corpus corpus) {
        return !corpus.standalone() && CleaningLabels.areStandard(corpus) ? withoutSelection() : this;
    }

    /** Returns whether the run that wrote a manifest selected label thresholds. */
    public static boolean hasSelectedThresholds(Map<String, String> manifest) {
        return !manifest.getOrDefault(THRESHOLDS, NO_THRESHOLDS).equals(NO_THRESHOLDS);
    }
}
