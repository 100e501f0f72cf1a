package org.parasift.train.internal.calibration;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.tuning.LabelOptions;

/** The label thresholds of a model in Tribuo's format. Its file cannot store them, so only the manifest has them. */
public record DetachedThresholds(ThresholdChoice choice, List<String> labels) {
    private static final String RELATIVE = LabelOptions.THRESHOLDS + ".relative.";
    private static final String FIXED = LabelOptions.THRESHOLDS + ".fixed.";

    /** Returns the manifest entries: the method, and each label's thresholds. */
    public SortedMap<String, String> manifest() {
        SortedMap<String, String> entries = new TreeMap<>();
        choice.method().ifPresent(text -> entries.put(LabelOptions.THRESHOLDS, text));
        List<Double> relative = choice.thresholds().values();
        for (int label = 0; label < relative.size(); label++) {
            entries.put(RELATIVE + labels.get(label), NumberFormats.plain(relative.get(label)));
        }
        choice.ofUser().byLabel().forEach((label, value) -> entries.put(FIXED + label, NumberFormats.plain(value)));
        return entries;
    }

    /** Gives the score of Tribuo's own predictions, unless the thresholds changed none of them. */
    public Optional<String> warning(List<List<Prediction>> folds) {
        List<Prediction> own = folds.stream().flatMap(List::stream).toList();
        if (own.equals(choice.predictions())) {
            return Optional.empty();
        }
        return Optional.of("the scores use the label thresholds in the manifest, which a Tribuo model file does not"
                + " store. Without them, macro F1 is "
                + NumberFormats.score(Scores.of(labels, own, 1, Intervals.NONE).macroF1()) + ".");
    }
}
