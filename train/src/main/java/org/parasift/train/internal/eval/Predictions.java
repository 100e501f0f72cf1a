package org.parasift.train.internal.eval;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NetworkParts;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.metrics.AveragePrecision;
import org.parasift.train.internal.metrics.Baselines;
import org.parasift.train.internal.metrics.Metrics;
import org.parasift.train.internal.metrics.PredictionTable;

/** Creates and converts lists of predictions. */
public final class Predictions {
    private Predictions() {}

    /** Classifies rows like {@link Prediction#of}, but predicts {@code spam} exactly for the rows that cleaning drops. */
    public static List<Prediction> decisions(ParagraphClassifier classifier, List<String> labels, List<Example> rows) {
        return Prediction.of(classifier, labels, rows).stream()
                .map(row -> row.withDecidedLabel(labels, classifier.model().policy()))
                .toList();
    }

    /**
     * Returns a model's predictions with {@link Prediction#harshestAllowed} valid at lower thresholds too. The classifier
     * reports a protective rule only if it changed the decision, so the rows are classified again with a threshold of
     * 0.
     */
    public static List<Prediction> forAnyThreshold(Model model, List<Prediction> predictions) {
        Model dropsAll = model.withPolicy(new DecisionPolicy(model.policy().dropLabel(), 0, 0));
        List<Prediction> atZero =
                Prediction.of(ParagraphClassifier.of(dropsAll), model.labels(), examples(predictions));
        List<Prediction> merged = new ArrayList<>();
        for (Prediction row : withRemovalProbabilities(model, predictions)) {
            boolean dropped = row.decision(model.labels(), model.policy()) == Decision.DROP;
            Decision harshest =
                    dropped ? Decision.DROP : atZero.get(merged.size()).harshestAllowed();
            merged.add(new Prediction(row.example(), row.label(), row.probabilities(), row.mildestAllowed(), harshest));
        }
        return merged;
    }

    /** The score for an off-topic paragraph raises its probability, but no threshold applies to that score. */
    private static List<Prediction> withRemovalProbabilities(Model model, List<Prediction> predictions) {
        Optional<NetworkModel> network =
                NetworkModel.find(model).filter(own -> own.parts().hasOffTopic());
        if (network.isEmpty()) {
            return predictions;
        }
        Predicate<Prediction> isReviewed = row -> row.decision(model.labels(), model.policy()) == Decision.REVIEW;
        Iterator<Prediction> rescored = Prediction.of(
                        ParagraphClassifier.of(network.get().withParts(NetworkParts::withoutOffTopic)),
                        model.labels(),
                        examples(predictions.stream().filter(isReviewed).toList()))
                .iterator();
        List<Prediction> merged = new ArrayList<>();
        for (Prediction row : predictions) {
            Prediction source = isReviewed.test(row) ? rescored.next() : row;
            merged.add(withOutput(source, row.label(), source.probabilities()));
        }
        return merged;
    }

    /** Returns the predictions of each applicable baseline, by name. */
    public static Map<String, List<Prediction>> ofBaselines(List<String> labels, List<Example> rows) {
        Map<String, List<Prediction>> all = new TreeMap<>();
        Baselines.applicable(labels, rows)
                .forEach((name, rule) -> all.put(name, Prediction.ofRule(labels, rows, rule)));
        return all;
    }

    /**
     * Returns the values whose mean is the {@linkplain Scores#averagePrecision() average precision}, by label.
     *
     * @param labels all labels, sorted, in the order of the probabilities
     */
    public static SortedMap<String, Double> averagePrecisions(List<String> labels, List<Prediction> predictions) {
        AveragePrecision values = new Metrics(table(labels, predictions)).averagePrecision;
        SortedMap<String, Double> byLabel = new TreeMap<>();
        for (int l = 0; l < labels.size(); l++) {
            if (!Double.isNaN(values.of(l))) {
                byLabel.put(labels.get(l), values.of(l));
            }
        }
        return byLabel;
    }

    /** Returns the label that the scores of an evaluation's decisions have for the removed rows. */
    public static String removedLabel(Evaluation evaluation, Evaluation.Decided decided) {
        boolean hasOwnLabels =
                decided.scores().labels().equals(evaluation.scores().labels());
        return hasOwnLabels ? decided.policy().dropLabel() : Baselines.SPAM;
    }

    static List<Example> examples(List<Prediction> predictions) {
        return predictions.stream().map(Prediction::example).toList();
    }

    /** Returns a table whose sampling units are the articles. */
    static PredictionTable table(List<String> labels, List<Prediction> predictions) {
        return table(labels, predictions, row -> row.article().id());
    }

    static PredictionTable table(List<String> labels, List<Prediction> predictions, Function<Example, ?> unit) {
        List<PredictionTable.Row> rows = predictions.stream()
                .map(row -> new PredictionTable.Row(
                        row.example(), row.label(), row.probabilities(), row.harshestAllowed() == Decision.DROP))
                .toList();
        return new PredictionTable(labels, rows, unit);
    }

    /** Returns a prediction with another output, such as a calibrated one, under the same rules. */
    public static Prediction withOutput(Prediction row, String label, List<Double> probabilities) {
        return new Prediction(row.example(), label, probabilities, row.mildestAllowed(), row.harshestAllowed());
    }
}
