package org.parasift.train.internal.threshold;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.eval.Predictions;

/** Reduces any model's labels to the two that threshold selection knows: those that it removes count as spam. */
public final class RemovalPredictions {

    private static final String KEPT = "on-topic";
    private static final String REMOVED = "spam";

    public static final List<String> LABELS = List.of(KEPT, REMOVED);

    private RemovalPredictions() {}

    /** Converts a model's predictions to ones for {@link #LABELS}. */
    static List<Prediction> of(Model model, List<Prediction> predictions) {
        List<String> removed = model.dropLabels();
        int[] indices = removed.stream().mapToInt(model.labels()::indexOf).toArray();
        List<Prediction> converted = new ArrayList<>();
        for (Prediction row : predictions) {
            double sum = Math.min(
                    1,
                    Arrays.stream(indices).mapToDouble(row.probabilities()::get).sum());
            Example actual = row.example();
            converted.add(new Prediction(
                    actual.withLabel(removed.contains(actual.label()) ? REMOVED : KEPT, actual.kind(), actual.sure()),
                    removed.contains(row.label()) ? REMOVED : KEPT,
                    List.of(1 - sum, sum),
                    // The sum already includes all drop labels, so ignore the limit they set.
                    removed.size() > 1 ? Decision.KEEP : row.mildestAllowed(),
                    row.harshestAllowed()));
        }
        return converted;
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
                REMOVED, model.policy().review(), model.policy().drop());
        return Decisions.of(LABELS, of(model, actual), policy).orElseThrow();
    }

    /** Returns a model with other thresholds for its own labels. */
    static Model withThresholds(Model model, DecisionPolicy thresholds) {
        return model.withPolicy(new DecisionPolicy(model.policy().dropLabel(), thresholds.review(), thresholds.drop()));
    }
}
