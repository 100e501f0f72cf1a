package org.parasift.classify.internal.score;

import java.util.List;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.math.weights.Logistic;

/**
 * Converts scores to calibrated probabilities.
 *
 * @param labels the labels, sorted
 * @param isBinary whether one score, the log-odds of the second label, determines the probabilities
 * @param link converts one score per label if the layer is not binary
 * @param calibration applies after the link function
 * @param thresholds select the label
 */
public record OutputLayer(
        List<String> labels, boolean isBinary, Link link, Calibration calibration, LabelThresholds thresholds) {
    /** Creates a layer for uncalibrated log-odds of the second label. */
    public static OutputLayer logistic(List<String> labels) {
        return logistic(labels, LabelThresholds.NONE);
    }

    /** Creates such a layer with label thresholds. */
    public static OutputLayer logistic(List<String> labels, LabelThresholds thresholds) {
        return new OutputLayer(labels, true, Link.EITHER, Calibration.NONE, thresholds);
    }

    /** Returns the probability of the second label for its log-odds. The layer must be binary. */
    public double probability(double logOdds) {
        return ((Calibration.Curve) calibration).apply(Logistic.of(logOdds));
    }

    /** Writes the probabilities for one score per label. */
    public void apply(double[] scores, double[] probabilities) {
        System.arraycopy(scores, 0, probabilities, 0, probabilities.length);
        link.apply(probabilities);
        calibration.apply(probabilities);
    }
}
