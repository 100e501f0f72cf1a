package org.parasift.train.news;

import java.util.List;
import org.parasift.classify.Calibration;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.eval.Tuning;
import org.parasift.train.fit.PlattScaling;

/**
 * The Platt calibration and decision thresholds of a news model. Both are learned from held-out sites, because a model
 * is overconfident on the sites it was trained on.
 */
public record NewsDecisions(Calibration.Platt calibration, DecisionPolicy policy) {
    /** The on-topic recall that the drop threshold must reach on held-out rows. */
    public static final double KEPT = 0.99;

    /** The on-topic recall of the built-in model on held-out rows, as a point estimate. */
    private static final double BUILT_IN_KEPT = 0.995;

    private static final double EVEN = 0.5;

    /** The spam probability from which a kept paragraph is marked for review. */
    private static final double REVIEW = 0.2;

    /** Probabilities are held this far from 0 and 1, where log-odds are infinite. */
    private static final double CERTAIN = 1e-9;

    /** Learns from the randomly selected articles of a run {@linkplain CrossValidation#anySubject without topics}. */
    public static NewsDecisions of(CrossValidation heldOut) {
        return of(unselected(heldOut));
    }

    /**
     * Learns from the randomly selected articles of a run without topics.
     *
     * @deprecated Use {@link #of(CrossValidation)}.
     */
    @Deprecated(since = "0.4.0")
    public static NewsDecisions of(HeldOut heldOut) {
        return of(heldOut.toCurrent());
    }

    /** Returns the predictions for the randomly selected articles. */
    static List<Prediction> unselected(CrossValidation heldOut) {
        return heldOut.where(row -> !heldOut.folds().data().isChosen(row)).predictions();
    }

    /** Learns from uncalibrated held-out predictions for rows of both labels. */
    public static NewsDecisions of(List<Prediction> heldOut) {
        double[] margin = new double[heldOut.size()];
        boolean[] truth = new boolean[margin.length];
        for (int i = 0; i < margin.length; i++) {
            margin[i] = logOdds(Math.min(1 - CERTAIN, Math.max(CERTAIN, spam(heldOut.get(i)))));
            truth[i] = NewsData.isSpam(heldOut.get(i).example());
        }
        Calibration.Platt calibration = PlattScaling.fit(margin, truth);
        List<Prediction> calibrated =
                heldOut.stream().map(row -> calibrated(row, calibration)).toList();
        // A paragraph that is more probably on-topic is never dropped, even if the recall would allow it.
        double drop = Math.max(EVEN, Tuning.thresholdByRow(NewsData.LABELS, calibrated, new Tuning.MinKept(KEPT)));
        return new NewsDecisions(calibration, new DecisionPolicy(NewsData.SPAM, REVIEW, drop));
    }

    /** Learns the built-in model's calibration and thresholds from cross-validation by site, without a topic filter. */
    public static NewsDecisions ofBuiltIn(CrossValidation heldOut) {
        List<Prediction> rows = unselected(heldOut);
        NewsDecisions usual = of(rows);
        double drop = Scores.thresholdKeeping(NewsData.LABELS, usual.calibrate(rows), BUILT_IN_KEPT);
        double rounded = Math.ceil(Math.max(drop, usual.policy.drop()) * 10_000) / 10_000;
        return new NewsDecisions(usual.calibration, new DecisionPolicy(NewsData.SPAM, REVIEW, rounded));
    }

    /** Returns a model with this calibration and these thresholds. */
    public Model applyTo(Model model) {
        return model.with(calibration).with(policy);
    }

    /** Calibrates a prediction and gives it the more probable label. */
    public Prediction applyTo(Prediction prediction) {
        return calibrated(prediction, calibration);
    }

    List<Prediction> calibrate(List<Prediction> predictions) {
        return predictions.stream().map(this::applyTo).toList();
    }

    static double logOdds(double probability) {
        return StrictMath.log(probability) - StrictMath.log1p(-probability);
    }

    /** The probability of spam. */
    static double spam(Prediction prediction) {
        return prediction.probabilities().get(NewsData.LABELS.indexOf(NewsData.SPAM));
    }

    private static Prediction calibrated(Prediction prediction, Calibration.Curve calibration) {
        double p = calibration.apply(spam(prediction));
        String label = NewsData.LABELS.get(p > 1 - p ? 1 : 0);
        return prediction.with(label, List.of(1 - p, p));
    }
}
