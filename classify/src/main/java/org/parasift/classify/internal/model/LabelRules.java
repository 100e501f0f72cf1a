package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.math.weights.FixedThresholds;
import org.parasift.classify.internal.math.weights.LabelThresholds;

/**
 * Holds how a model selects a label, and which labels it removes.
 *
 * @param furtherDropLabels the labels whose probabilities are added to that of the policy's drop label
 */
public record LabelRules(LabelThresholds thresholds, List<String> furtherDropLabels) {

    public static final LabelRules NONE = new LabelRules(LabelThresholds.NONE, List.of());

    public LabelRules {
        furtherDropLabels = List.copyOf(furtherDropLabels);
    }

    LabelRules withThresholds(LabelThresholds other) {
        return new LabelRules(other, furtherDropLabels);
    }

    LabelRules withFixed(FixedThresholds fixed) {
        return withThresholds(new LabelThresholds(thresholds.values(), fixed));
    }

    /** Returns whether there is anything to {@link #write}. Fixed thresholds have a section of their own. */
    boolean needsSection() {
        return !thresholds.values().isEmpty() || !furtherDropLabels.isEmpty();
    }

    LabelRules withFurtherDropLabels(List<String> other) {
        return new LabelRules(thresholds, other);
    }

    /** Returns the policy's drop label, followed by the further ones. */
    public List<String> dropLabels(DecisionPolicy policy) {
        return Stream.concat(Stream.of(policy.dropLabel()), furtherDropLabels.stream())
                .toList();
    }

    /** Throws {@link IllegalArgumentException} unless the rules fit a model's labels. */
    void requireMatch(List<String> labels, DecisionPolicy policy) {
        int count = thresholds.values().size();
        if (count != 0 && count != labels.size()) {
            throw new IllegalArgumentException(count + " label thresholds for the labels " + labels);
        }
        if (!furtherDropLabels.isEmpty()) {
            requireSomeOf(labels, dropLabels(policy));
        }
    }

    /** Throws {@link IllegalArgumentException} unless the labels to drop are distinct and known, and leave one to keep. */
    static void requireSomeOf(List<String> labels, List<String> dropped) {
        long known = labels.stream().filter(Set.copyOf(dropped)::contains).count();
        if (dropped.isEmpty() || known != dropped.size() || known == labels.size()) {
            throw new IllegalArgumentException(
                    "labels to drop " + dropped + " (expected some, but not all, of " + labels + ")");
        }
    }

    public void write(ModelWriter to) throws IOException {
        to.writeAll(thresholds.values(), to::writeDouble);
        to.writeTexts(furtherDropLabels);
    }

    public static LabelRules read(ModelReader from) {
        double[] values = from.readDoubles(from.readCount(Double.BYTES, "label thresholds"), "label threshold");
        return new LabelRules(
                new LabelThresholds(Arrays.stream(values).boxed().toList()), from.readTexts("drop labels"));
    }
}
