package org.parasift.train.finetune;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.classify.Calibration;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.FineTuning;

/**
 * Fits the linear correction of a model's spam score.
 *
 * <p>The model's calibrated log-odds should enter the regression as an offset, which LibLinear does not support. They are
 * therefore a feature, and pseudo-examples hold its weight near 1 and the intercept near 0: in these examples the base model
 * gives odds of 11 to 1 and is right 11 times out of 12.
 *
 * <p>Word weights are safe to learn from any amount of data. Dense features, the scale and the
 * intercept affect every paragraph, and learning them from 5 to 20 articles lowers F1 on other sites by up to 0.06. They are
 * therefore released gradually, between {@value #FEW_ARTICLES} and {@value #MANY_ARTICLES} articles.
 */
final class CorrectionFit {
    private static final double COST = 5;
    private static final int FEW_ARTICLES = 50;
    private static final int MANY_ARTICLES = 300;

    /** The value of a dense feature's flag once it is fully released. Sparse features have a norm of 1. */
    private static final double FLAG_VALUE = 0.08;

    private static final int ODDS = 11;
    private static final int MAX_PRIOR_ROUNDS = 160;

    private CorrectionFit() {}

    record Result(FineTuning tuning, SortedMap<String, String> provenance) {}

    /** Fits the correction. {@code newArticles} excludes the base model's training articles, where it is overconfident. */
    static Result of(List<TrainingRow> rows, int newArticles, Calibration calibration) {
        Calibration.Platt platt = calibration instanceof Calibration.Platt own ? own : new Calibration.Platt(1, 0);
        double release = release(newArticles);
        double flag = FLAG_VALUE * release;
        LogisticRegression regression = new LogisticRegression();
        addPrior(regression, (int) Math.min(MAX_PRIOR_ROUNDS, Math.ceil(1 / (release * release))));

        DesignMatrix design = new DesignMatrix(rows, flag);
        for (int r = 0; r < rows.size(); r++) {
            TrainingRow row = rows.get(r);
            regression.add(row.spam(), design.row(r, platt.slope() * row.input().score() + platt.intercept()));
        }
        LogisticRegression.Fit fit = regression.fit(design.columns(), COST, 1);
        DesignMatrix.Weights weights = design.weights(fit.weights());

        // The model applies its calibration after the correction, so convert back to uncalibrated scores.
        double scale = fit.weights()[DesignMatrix.BASE];
        double bias = (fit.bias() + weights.bias() + (scale - 1) * platt.intercept()) / platt.slope();
        double[] values = Arrays.stream(weights.values())
                .map(weight -> weight / platt.slope())
                .toArray();
        return new Result(FineTuning.of(scale, bias, weights.keys(), values, flag > 0), fit.provenance());
    }

    private static double release(int newArticles) {
        return Math.max(0, Math.min(1, (double) (newArticles - FEW_ARTICLES) / (MANY_ARTICLES - FEW_ARTICLES)));
    }

    /**
     * Moves the drop threshold towards 0.5 as the probabilities become calibrated on the new data. The base model's threshold
     * was selected for a recall on its own data, which does not carry over, and costs up to 0.03 F1.
     */
    static DecisionPolicy policy(DecisionPolicy base, int newArticles) {
        double exact = base.drop() - Math.sqrt(release(newArticles)) * Math.max(0, base.drop() - 0.5);
        // Reports print thresholds in full. Rounding up keeps more text.
        double drop = Math.min(base.drop(), Math.ceil(exact * 10_000) / 10_000);
        return new DecisionPolicy(base.dropLabel(), Math.min(base.review(), drop), drop);
    }

    private static void addPrior(LogisticRegression regression, int rounds) {
        double logOdds = StrictMath.log(ODDS);
        for (int i = 0; i < rounds * (ODDS + 1); i++) {
            boolean right = i % (ODDS + 1) != 0;
            regression.add(right, new TreeMap<>(Map.of(DesignMatrix.BASE, logOdds)));
            regression.add(!right, new TreeMap<>(Map.of(DesignMatrix.BASE, -logOdds)));
        }
    }
}
