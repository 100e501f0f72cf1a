package org.parasift.train.news;

import java.util.List;
import org.parasift.classify.Calibration;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.eval.Tuning;
import org.parasift.train.fit.PlattScaling;
import org.parasift.train.internal.settings.Settings;

/**
 * The Platt calibration and decision thresholds of a news model. Both are learned from held-out sites, because a model
 * is overconfident on the sites it was trained on.
 */
public record NewsDecisions(Calibration.Platt calibration, DecisionPolicy policy) {
    /** The on-topic recall that the drop threshold must reach on held-out rows. */
    public static final double KEPT = Settings.defaults().number("calibration.min-recall");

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
        Settings settings = Settings.defaults();
        Calibration.Platt calibration = calibration(heldOut);
        List<Prediction> calibrated =
                heldOut.stream().map(row -> calibrated(row, calibration)).toList();
        Tuning.MinKept recall = new Tuning.MinKept(settings.number("calibration.min-recall"));
        double drop = Math.max(
                settings.number("calibration.min-drop-threshold"),
                Tuning.thresholdByRow(NewsData.LABELS, calibrated, recall));
        double review = settings.number("calibration.review-threshold");
        return new NewsDecisions(calibration, new DecisionPolicy(NewsData.SPAM, review, drop));
    }

    /** Fits the calibration alone. */
    static Calibration.Platt calibration(List<Prediction> heldOut) {
        double[] margin = new double[heldOut.size()];
        boolean[] truth = new boolean[margin.length];
        for (int i = 0; i < margin.length; i++) {
            margin[i] = logOdds(Math.min(1 - CERTAIN, Math.max(CERTAIN, spam(heldOut.get(i)))));
            truth[i] = NewsData.isSpam(heldOut.get(i).example());
        }
        return PlattScaling.fit(margin, truth);
    }

    /**
     * Learns a tree model's calibration and thresholds from cross-validation by site, without a topic filter.
     *
     * @deprecated The built-in model no longer has trees. Use {@link #of(CrossValidation)}.
     */
    @Deprecated(since = "0.6.0")
    public static NewsDecisions ofBuiltIn(CrossValidation heldOut) {
        Settings settings = Settings.defaults();
        List<Prediction> rows = unselected(heldOut);
        NewsDecisions usual = of(rows);
        double recall = settings.number("calibration.target-recall");
        double drop = Scores.thresholdKeeping(NewsData.LABELS, usual.calibrate(rows), recall);
        double rounded = Math.ceil(Math.max(drop, usual.policy.drop()) * 10_000) / 10_000;
        return new NewsDecisions(usual.calibration, new DecisionPolicy(NewsData.SPAM, usual.policy.review(), rounded));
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

    /** Computes the metrics of the randomly selected articles after calibration. */
    Scores scores(CrossValidation heldOut, long seed) {
        return Scores.of(NewsData.LABELS, calibrate(unselected(heldOut)), seed);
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
