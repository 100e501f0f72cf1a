package org.parasift.classify.internal.model;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.format.SelfCheck;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.parts.settings.LabelNames;

/**
 * Holds the parts of a model that can be set after training.
 *
 * @param manifest the provenance, to which the options are added
 * @param labelNames what results call the labels; all other parts have the labels of {@link ModelParts}
 */
public record ModelMetadata(
        Calibration calibration,
        DecisionPolicy policy,
        ModelOptions options,
        SortedMap<String, String> manifest,
        SortedMap<Long, String> names,
        List<SelfCheck> selfChecks,
        LabelRules labelRules,
        LabelNames labelNames) {
    public static final ModelMetadata NONE = new ModelMetadata(
            Calibration.NONE,
            DecisionPolicy.STANDARD,
            ModelOptions.NONE,
            new TreeMap<>(),
            new TreeMap<>(),
            List.of(),
            LabelRules.NONE,
            LabelNames.STANDARD);

    public ModelMetadata {
        manifest = Collections.unmodifiableSortedMap(options.writtenTo(manifest));
        names = Collections.unmodifiableSortedMap(new TreeMap<>(names));
        selfChecks = List.copyOf(selfChecks);
    }

    ModelMetadata withCalibration(Calibration other) {
        return new ModelMetadata(other, policy, options, manifest, names, selfChecks, labelRules, labelNames);
    }

    /** Replaces the policy. If it names another label, that is the only one to drop. */
    ModelMetadata withPolicy(DecisionPolicy other) {
        LabelRules rules =
                other.dropLabel().equals(policy.dropLabel()) ? labelRules : labelRules.withFurtherDropLabels(List.of());
        return new ModelMetadata(calibration, other, options, manifest, names, selfChecks, rules, labelNames);
    }

    ModelMetadata withLabelRules(LabelRules other) {
        return new ModelMetadata(calibration, policy, options, manifest, names, selfChecks, other, labelNames);
    }

    ModelMetadata withLabelNames(LabelNames other) {
        return new ModelMetadata(calibration, policy, options, manifest, names, selfChecks, labelRules, other);
    }

    ModelMetadata withOptions(ModelOptions other) {
        return new ModelMetadata(calibration, policy, other, manifest, names, selfChecks, labelRules, labelNames);
    }

    /** Replaces the manifest, and the options that the new one mentions. */
    ModelMetadata withManifest(Map<String, String> other) {
        SortedMap<String, String> entries = new TreeMap<>(other);
        return new ModelMetadata(
                calibration, policy, options.updatedFrom(entries), entries, names, selfChecks, labelRules, labelNames);
    }

    ModelMetadata withNames(Map<Long, String> other) {
        return new ModelMetadata(
                calibration, policy, options, manifest, new TreeMap<>(other), selfChecks, labelRules, labelNames);
    }

    ModelMetadata withSelfChecks(List<SelfCheck> other) {
        return new ModelMetadata(calibration, policy, options, manifest, names, other, labelRules, labelNames);
    }
}
