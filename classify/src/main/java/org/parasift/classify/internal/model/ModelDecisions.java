package org.parasift.classify.internal.model;

import java.util.List;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.classify.internal.text.LabelList;

/**
 * Changes which label a model predicts and which it removes, and keeps the thresholds for both consistent. Each change returns
 * the new metadata.
 *
 * @param labels the model's labels as results name them, sorted
 */
record ModelDecisions(List<String> labels, ModelMetadata metadata) {
    List<String> dropLabels() {
        DecisionPolicy policy = metadata.namedPolicy();
        return labels.contains(policy.dropLabel()) ? metadata.labelRules().dropLabels(policy) : List.of();
    }

    /** A label that happens to be called {@code spam} does not make a model a cleaner. */
    boolean isCleaner() {
        return !dropLabels().isEmpty()
                && (!metadata.options().requiresDropLabel() || labels.contains(LabelNames.STANDARD.story()));
    }

    boolean supportsTemplates() {
        return labels.size() == 2 && labels.contains(metadata.namedPolicy().dropLabel());
    }

    void requireTemplateSupport() {
        if (!supportsTemplates()) {
            throw new IllegalArgumentException(
                    "site templates require a model with two labels, one of which it drops, not " + labels);
        }
    }

    /** Returns a label's index in the engine, and throws {@link IllegalArgumentException} if there is no such label. */
    int index(String label) {
        return metadata.labelNames().index(LabelList.indexOf(label, labels));
    }

    ModelMetadata withDropThreshold(double probability) {
        if (!(probability >= 0 && probability <= 1)) {
            throw new IllegalArgumentException("drop threshold " + probability + " (expected 0 to 1)");
        }
        if (dropLabels().isEmpty()) {
            throw new IllegalArgumentException("the model has no label to drop (name one with withDropLabels)");
        }
        DecisionPolicy old = metadata.policy();
        DecisionPolicy policy = new DecisionPolicy(old.dropLabel(), Math.min(old.review(), probability), probability);
        return metadata.withPolicy(policy).withOptions(metadata.options().keepingTopicDropThreshold(old.drop()));
    }

    /** Replaces the labels to drop with these sorted ones, and resets the drop and review thresholds. */
    ModelMetadata withDropLabels(List<String> sorted) {
        String first = metadata.labelNames().standard(sorted.getFirst());
        double drop = sorted.size() == 1 ? defaultDropThreshold(sorted.getFirst()) : DecisionPolicy.STANDARD.drop();
        double review = Math.min(DecisionPolicy.STANDARD.review(), drop);
        return metadata.withPolicy(new DecisionPolicy(first, review, drop))
                .withLabelRules(metadata.labelRules().withFurtherDropLabels(sorted.subList(1, sorted.size())));
    }

    /** Sets the threshold of a label. The drop threshold follows if that decides when the one label to drop is predicted. */
    ModelMetadata withThreshold(String label, double probability) {
        LabelThresholds thresholds =
                metadata.labelRules().thresholds().withFixed(index(label), probability, labels.size());
        ModelDecisions changed = new ModelDecisions(labels, with(thresholds));
        List<String> dropped = dropLabels();
        boolean decidesRemoval = dropped.size() == 1 && (labels.size() == 2 || dropped.contains(label));
        return decidesRemoval
                ? changed.withDropThreshold(changed.defaultDropThreshold(dropped.getFirst()))
                : changed.metadata;
    }

    ModelMetadata with(LabelThresholds thresholds) {
        return metadata.withLabelRules(metadata.labelRules().withThresholds(thresholds));
    }

    private double defaultDropThreshold(String label) {
        return metadata.labelRules().thresholds().dropThreshold(index(label), labels.size());
    }
}
