package org.parasift.classify.internal.model;

import java.util.List;
import java.util.SortedMap;
import org.parasift.classify.Model;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.parts.settings.LabelNames;

/** Reads and changes what a model's labels are called, how probable they are and when each is predicted. Immutable. */
public final class ModelLabels {
    private final ModelImpl model;

    private ModelLabels(ModelImpl model) {
        this.model = model;
    }

    public static ModelLabels of(Model model) {
        return new ModelLabels(ModelImpl.of(model));
    }

    /** Returns whether the model is meant to remove text, so that messages may speak of spam and of decisions. */
    public boolean isCleaner() {
        return model.decisions().isCleaner();
    }

    /** Returns whether the model has two labels, one of which it drops, as site templates require. */
    public boolean supportsTemplates() {
        return model.decisions().supportsTemplates();
    }

    /** Throws {@link IllegalArgumentException} unless the model {@link #supportsTemplates}. */
    public void requireTemplateSupport() {
        model.decisions().requireTemplateSupport();
    }

    /** Returns the thresholds that the user has set, by label. */
    public SortedMap<String, Double> thresholds() {
        List<String> byIndex = model.metadata().labelNames().reordered(model.labels());
        return model.metadata().labelRules().thresholds().fixed().byName(byIndex::get);
    }

    /** Sets the probability from which a label is predicted, and any drop threshold that follows from it. */
    public ModelImpl withThreshold(String label, double probability) {
        return model.with(model.decisions().withThreshold(label, probability));
    }

    /** Renames the labels {@code on-topic} and {@code spam} in results. */
    public ModelImpl withNames(LabelNames names) {
        return names.equals(model.metadata().labelNames())
                ? model
                : model.with(model.metadata().withLabelNames(names));
    }

    public ModelImpl withCalibration(Calibration calibration) {
        return model.with(model.metadata().withCalibration(calibration));
    }
}
