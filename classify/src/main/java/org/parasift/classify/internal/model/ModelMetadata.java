package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.format.CalibrationSection;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.SelfCheck;
import org.parasift.classify.internal.format.ThresholdSection;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.parts.markup.MarkupScorer;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.classify.internal.parts.words.StrongestTerms;

/**
 * Holds the parts of a model that can be set after training.
 *
 * @param manifest the provenance, to which the options are added
 * @param names the names of the highest-weighted features, which models had before they had {@code strongest}
 * @param labelNames what results call the labels; all other parts have the labels of {@link CommonParts}
 */
public record ModelMetadata(
        Calibration calibration,
        DecisionPolicy policy,
        ModelOptions options,
        SortedMap<String, String> manifest,
        SortedMap<Long, String> names,
        List<SelfCheck> selfChecks,
        LabelRules labelRules,
        LabelNames labelNames,
        Optional<StrongestTerms> strongest) {
    public static final ModelMetadata NONE = new ModelMetadata(
            Calibration.NONE,
            DecisionPolicy.STANDARD,
            ModelOptions.NONE,
            new TreeMap<>(),
            new TreeMap<>(),
            List.of(),
            LabelRules.NONE,
            LabelNames.STANDARD,
            Optional.empty());

    public ModelMetadata {
        manifest = Collections.unmodifiableSortedMap(options.writtenTo(manifest));
        names = Collections.unmodifiableSortedMap(new TreeMap<>(names));
        selfChecks = List.copyOf(selfChecks);
    }

    /** Reads the sections of a model with this many labels. */
    public static ModelMetadata read(ModelContainer file, int labels) {
        Calibration calibration = file.required("CALI", CalibrationSection::read);
        DecisionPolicy policy = file.required("POLI", ModelMetadata::readPolicy);
        SortedMap<String, String> manifest = file.required("MANI", ModelContainer::readManifest);
        return new ModelMetadata(
                calibration,
                policy,
                ModelOptions.NONE.updatedFrom(manifest),
                manifest,
                file.required("NAME", ModelMetadata::readNames),
                file.required("GOLD", from -> SelfCheck.readAll(from, labels)),
                file.optional("RULE", LabelRules::read)
                        .orElse(LabelRules.NONE)
                        .withFixed(ThresholdSection.read(file, labels)),
                file.optional("ALIA", ModelMetadata::readLabelNames).orElse(LabelNames.STANDARD),
                StrongestTerms.read(file, labels));
    }

    private static DecisionPolicy readPolicy(ModelReader from) {
        return new DecisionPolicy(from.readText("drop label"), from.readDouble("review"), from.readDouble("drop"));
    }

    private static SortedMap<Long, String> readNames(ModelReader from) {
        return from.readMap(12, "names", () -> from.readLongs(1, "name key")[0], () -> from.readText("name"));
    }

    private static LabelNames readLabelNames(ModelReader from) {
        return new LabelNames(from.readText("name of on-topic"), from.readText("name of spam"));
    }

    /** Writes the last sections of a model file. */
    public void write(ModelWriter out) throws IOException {
        out.section("CALI", to -> CalibrationSection.write(calibration, to));
        out.section("POLI", to -> {
            to.writeText(policy.dropLabel());
            to.writeDouble(policy.review());
            to.writeDouble(policy.drop());
        });
        if (labelRules.needsSection()) {
            out.section("RULE", labelRules::write);
        }
        ThresholdSection.write(labelRules.thresholds().fixed(), out);
        if (!labelNames.isStandard()) {
            out.section("ALIA", to -> {
                to.writeText(labelNames.story());
                to.writeText(labelNames.spam());
            });
        }
        out.section("MANI", to -> to.writeMap(manifest, to::writeText, to::writeText));
        out.section("NAME", to -> to.writeMap(names, to::writeLong, to::writeText));
        if (strongest.isPresent()) {
            strongest.get().write(out);
        }
        out.section("GOLD", to -> to.writeAll(selfChecks, check -> check.write(to)));
    }

    /** Returns the oldest format version that has these sections. */
    public int formatVersion() {
        if (strongest.isPresent()) {
            return StrongestTerms.VERSION;
        }
        if (!labelRules.thresholds().fixed().isEmpty()) {
            return ThresholdSection.VERSION;
        }
        if (!labelNames.isStandard()) {
            return 10;
        }
        return labelRules.needsSection() ? 9 : 1;
    }

    /** Throws {@link IllegalArgumentException} unless the metadata suits a model's labels. */
    void requireMatch(List<String> labels) {
        if (calibration.labels() != 0 && calibration.labels() != labels.size()) {
            throw new IllegalArgumentException("calibration is for " + calibration.labels() + " labels, not " + labels);
        }
        if (!labelNames.isStandard() && !labels.equals(MarkupScorer.LABELS)) {
            throw new IllegalArgumentException("label names require " + MarkupScorer.LABELS + ", not " + labels);
        }
        labelRules.requireMatch(labels, policy);
    }

    /** Returns the policy with the name that results have for its label. */
    DecisionPolicy namedPolicy() {
        return labelNames.isStandard()
                ? policy
                : new DecisionPolicy(labelNames.named(policy.dropLabel()), policy.review(), policy.drop());
    }

    ModelMetadata withCalibration(Calibration other) {
        return new ModelMetadata(
                other, policy, options, manifest, names, selfChecks, labelRules, labelNames, strongest);
    }

    /** Replaces the policy. If it names another label, that is the only one to drop. */
    ModelMetadata withPolicy(DecisionPolicy other) {
        LabelRules rules =
                other.dropLabel().equals(policy.dropLabel()) ? labelRules : labelRules.withFurtherDropLabels(List.of());
        return new ModelMetadata(
                calibration, other, options, manifest, names, selfChecks, rules, labelNames, strongest);
    }

    ModelMetadata withLabelRules(LabelRules other) {
        return new ModelMetadata(
                calibration, policy, options, manifest, names, selfChecks, other, labelNames, strongest);
    }

    ModelMetadata withLabelNames(LabelNames other) {
        return new ModelMetadata(
                calibration, policy, options, manifest, names, selfChecks, labelRules, other, strongest);
    }

    ModelMetadata withOptions(ModelOptions other) {
        return new ModelMetadata(
                calibration, policy, other, manifest, names, selfChecks, labelRules, labelNames, strongest);
    }

    /** Replaces the manifest, and the options that the new one mentions. */
    ModelMetadata withManifest(Map<String, String> other) {
        SortedMap<String, String> entries = new TreeMap<>(other);
        return new ModelMetadata(
                calibration,
                policy,
                options.updatedFrom(entries),
                entries,
                names,
                selfChecks,
                labelRules,
                labelNames,
                strongest);
    }

    ModelMetadata withNames(Map<Long, String> other) {
        return new ModelMetadata(
                calibration,
                policy,
                options,
                manifest,
                new TreeMap<>(other),
                selfChecks,
                labelRules,
                labelNames,
                strongest);
    }

    /** Sets the ranking, which makes the names of an earlier one unnecessary. */
    ModelMetadata withStrongest(StrongestTerms other) {
        return new ModelMetadata(
                calibration,
                policy,
                options,
                manifest,
                new TreeMap<>(),
                selfChecks,
                labelRules,
                labelNames,
                Optional.of(other));
    }

    public ModelMetadata withSelfChecks(List<SelfCheck> other) {
        return new ModelMetadata(
                calibration, policy, options, manifest, names, other, labelRules, labelNames, strongest);
    }
}
