package org.parasift.cli.command.evaluation;

import java.util.List;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.eval.Predictions;

/** Reduces any model's labels to the two that threshold selection knows: those that it removes count as spam. */
final class RemovalPredictions {
    static final List<String> LABELS = Predictions.REMOVAL_LABELS;

    private RemovalPredictions() {}

    /** Converts a model's predictions to ones for {@link #LABELS}. */
    static List<Prediction> of(Model model, List<Prediction> predictions) {
        List<String> labels = model.labels();
        List<String> dropLabels = model.dropLabels();
        return predictions.stream()
                .map(row -> Predictions.asRemoval(row, labels, dropLabels))
                .toList();
    }

    /** Classifies rows again and counts the decisions, because a decision rule can depend on the threshold. */
    static Decisions counts(Model model, List<Prediction> earlier) {
        List<Prediction> actual = Prediction.of(
                ParagraphClassifier.of(model),
                model.labels(),
                earlier.stream().map(Prediction::example).toList());
        if (model.dropLabels().size() > 1) {
            actual = Predictions.forAnyThreshold(model, actual); // reveals the rules that protect a row from the sum
        }
        DecisionPolicy policy = new DecisionPolicy(
                Predictions.removalLabel(true),
                model.policy().review(),
                model.policy().drop());
        return Decisions.of(LABELS, of(model, actual), policy).orElseThrow();
    }

    /** Returns a model with other thresholds for its own labels. */
    static Model withThresholds(Model model, DecisionPolicy thresholds) {
        return model.withPolicy(new DecisionPolicy(model.policy().dropLabel(), thresholds.review(), thresholds.drop()));
    }
}
