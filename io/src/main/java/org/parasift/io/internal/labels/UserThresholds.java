package org.parasift.io.internal.labels;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelModel;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.math.weights.FixedThresholds;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;

/**
 * The thresholds that a user sets, as {@link ParagraphClassifier#withThreshold} applies them.
 *
 * @param byLabel the probability from which each label is predicted
 */
public record UserThresholds(Map<String, Double> byLabel) {
    public static final UserThresholds NONE = new UserThresholds(Map.of());

    public UserThresholds {
        byLabel = Collections.unmodifiableMap(new LinkedHashMap<>(byLabel));
    }

    /** Adds or replaces a threshold, and throws {@link IllegalArgumentException} unless it is from 0 to 1. */
    public UserThresholds with(String label, double probability) {
        if (!(probability >= 0 && probability <= 1)) {
            throw new IllegalArgumentException("threshold " + probability + " (expected 0 to 1)");
        }
        // Labels may be spelled in several ways, so the order shows which threshold is the last one.
        SequencedMap<String, Double> more = new LinkedHashMap<>(byLabel);
        more.putLast(label, probability);
        return new UserThresholds(more);
    }

    public boolean isEmpty() {
        return byLabel.isEmpty();
    }

    /**
     * Spells the labels as a model or its data does.
     *
     * @param option the name of the option in messages
     * @throws IllegalArgumentException if a label is unknown, or two labels that exclude each other both have a threshold
     */
    public UserThresholds resolve(String option, List<String> labels, boolean isMultiLabel) {
        UserThresholds resolved = renamed(name -> LabelSpelling.find(option, name, labels, ""));
        if (!isMultiLabel && labels.size() == 2 && resolved.byLabel.size() == 2) {
            throw new IllegalArgumentException(option + " names both " + String.join(" and ", labels)
                    + " (expected one of them; the other applies below its threshold)");
        }
        return resolved;
    }

    public UserThresholds renamed(UnaryOperator<String> names) {
        Map<String, Double> renamed = new TreeMap<>();
        byLabel.forEach((label, probability) -> renamed.put(names.apply(label), probability));
        return new UserThresholds(renamed);
    }

    public Model applyTo(Model model) {
        Model changed = model;
        for (Map.Entry<String, Double> threshold : byLabel.entrySet()) {
            changed = ModelLabels.of(changed).withThreshold(threshold.getKey(), threshold.getValue());
        }
        return changed;
    }

    public MultiLabelModel applyTo(MultiLabelModel model) {
        MultiLabelModelImpl changed = MultiLabelModelImpl.of(model);
        for (Map.Entry<String, Double> threshold : byLabel.entrySet()) {
            changed = changed.withThreshold(threshold.getKey(), threshold.getValue());
        }
        return changed;
    }

    /** Returns the thresholds by the indices of their labels, for probabilities that no model has labelled yet. */
    public FixedThresholds indexedBy(List<String> labels) {
        FixedThresholds fixed = FixedThresholds.NONE;
        for (Map.Entry<String, Double> threshold : byLabel.entrySet()) {
            fixed = fixed.with(labels.indexOf(threshold.getKey()), threshold.getValue());
        }
        return fixed;
    }
}
