package org.parasift.train.internal.doubt;

import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.MultiLabelModel;
import org.parasift.classify.ParagraphClassifier;

/**
 * Measures how far a prediction is from changing, in log-odds: 0 at a threshold of the model, and more for a surer
 * prediction. Immutable and thread-safe.
 */
public sealed interface Margin {
    static Margin of(ParagraphClassifier classifier) {
        Model model = classifier.model();
        List<Double> values = model.labelThresholds();
        Map<String, Double> relative = IntStream.range(0, values.size())
                .boxed()
                .collect(Collectors.toUnmodifiableMap(model.labels()::get, values::get));
        return new OneLabel(model.labels(), relative, classifier.thresholds());
    }

    static Margin of(MultiLabelClassifier classifier) {
        MultiLabelModel model = classifier.model();
        return new SeveralLabels(
                model.labels(), model.threshold(), classifier.thresholds(), model.predictsAtLeastOneLabel());
    }

    /** Returns the margin of a prediction, given its labels and the probability of any label. */
    double of(List<String> predicted, ToDoubleFunction<String> probability);

    /**
     * The margin to the nearest other label, by the rules of {@link ParagraphClassifier#withThreshold}.
     *
     * @param relative the thresholds that training selected, if any
     * @param fixed the thresholds that the user has set
     */
    record OneLabel(List<String> labels, Map<String, Double> relative, Map<String, Double> fixed) implements Margin {
        @Override
        public double of(List<String> predicted, ToDoubleFunction<String> probability) {
            String chosen = predicted.getFirst();
            double own = probability.applyAsDouble(chosen);
            Double ownThreshold = fixed.get(chosen);
            boolean reached = ownThreshold != null && own >= ownThreshold;
            double margin = ownThreshold != null && reached ? logit(own) - logit(ownThreshold) : Double.MAX_VALUE;
            for (String rival : labels) {
                if (rival.equals(chosen)) {
                    continue;
                }
                double other = probability.applyAsDouble(rival);
                Double threshold = fixed.get(rival);
                if (threshold != null) {
                    // The rival must reach its threshold, and be more probable than a label that has reached its own.
                    double missing = logit(threshold) - logit(other);
                    margin = Math.min(margin, reached ? Math.max(missing, log(own) - log(other)) : missing);
                }
                if (!reached && (threshold == null || fixed.size() == labels.size())) {
                    margin = Math.min(margin, logRatio(chosen, own) - logRatio(rival, other));
                }
            }
            return Math.abs(margin); // a rule of a news model may have overridden the thresholds
        }

        private double logRatio(String label, double probability) {
            return log(probability) - log(fixed.getOrDefault(label, relative.getOrDefault(label, 1.0)));
        }
    }

    /**
     * The margin of the label that is nearest to its threshold.
     *
     * @param threshold the threshold of the labels that have no fixed one
     * @param atLeastOne whether a text that reaches no threshold gets its most probable label
     */
    record SeveralLabels(List<String> labels, double threshold, Map<String, Double> fixed, boolean atLeastOne)
            implements Margin {
        @Override
        public double of(List<String> predicted, ToDoubleFunction<String> probability) {
            double margin = Double.MAX_VALUE;
            double best = -Double.MAX_VALUE;
            double second = -Double.MAX_VALUE;
            for (String label : labels) {
                double odds = logit(probability.applyAsDouble(label));
                margin = Math.min(margin, Math.abs(odds - logit(fixed.getOrDefault(label, threshold))));
                second = Math.max(second, Math.min(best, odds));
                best = Math.max(best, odds);
            }
            return atLeastOne && best < logit(threshold) ? Math.min(margin, best - second) : margin;
        }
    }

    private static double logit(double probability) {
        return log(probability) - log(1 - probability);
    }

    /** Stays finite at 0, and gives the same bits on every platform. */
    private static double log(double probability) {
        return StrictMath.log(Math.max(probability, Double.MIN_NORMAL));
    }
}
