package org.parasift.classify.internal.classifier;

import java.util.List;
import org.parasift.classify.Explanation;
import org.parasift.classify.Probabilities;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitPrediction;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.text.Paragraph;

/** Copies results out of the reusable units of an analyzer, under the model's own names for its labels. */
final class UnitResults {
    private UnitResults() {}

    /** Copies the prediction of a unit, for a paragraph or segment in it. */
    static Verdict verdict(Unit unit, Paragraph range, ModelImpl model) {
        UnitPrediction prediction = unit.prediction;
        LabelNames names = model.metadata().labelNames();
        int label = prediction.label(model.metadata().labelRules().thresholds());
        return new Verdict(
                range,
                names.named(prediction.labels().get(label)),
                prediction.probabilities()[label],
                unit.decision,
                new Probabilities(names.named(prediction.labels()), names.reordered(prediction.probabilities())),
                unit.basis);
    }

    /** Explains the prediction of a unit, for a paragraph or segment in it. */
    static Explanation explanation(Unit unit, Paragraph range, ModelImpl model) {
        Explanation own = unit.prediction.explain(verdict(unit, range, model));
        String label = model.metadata().labelNames().named(own.label());
        return label.equals(own.label())
                ? own
                : new Explanation(own.verdict(), label, own.output(), own.score(), own.reasons());
    }

    /** Explains the score of the label with an index. Of two labels, each has the opposite score of the other. */
    static Explanation explanation(Unit unit, Paragraph range, ModelImpl model, int label) {
        UnitScores scores = unit.prediction.scores();
        if (!scores.scorer().outputLayer().isBinary()) {
            return scores.explain(verdict(unit, range, model), label);
        }
        Explanation own = explanation(unit, range, model);
        String name = model.labels().get(label);
        if (own.label().equals(name)) {
            return own;
        }
        List<Reason> opposite = own.reasons().stream()
                .map(reason -> new Reason(reason.feature(), reason.value(), -reason.contribution()))
                .toList();
        return new Explanation(own.verdict(), name, own.output(), -own.score(), opposite);
    }
}
