package org.parasift.train.internal.finetune;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.model.FineTuning;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.fit.CommonFeatures;
import org.parasift.train.internal.fit.LogisticRegression;

/**
 * Fits the linear correction of a model's spam score.
 *
 * <p>The model's calibrated log-odds enter the regression as an {@linkplain LogisticRegression#pinOffset offset}.
 *
 * <p>Three things keep the correction near zero wherever the labels say nothing. Words that are common in stories get a
 * {@link WordPenalty}. Spam that the base model takes for story text is left out unless it recurs: it is usually another
 * article, whose words are those of any story. Dense features, the scale and the intercept affect every paragraph, so they are
 * released gradually, between {@value #FEW_ARTICLES} and {@value #MANY_ARTICLES} articles, as is the spam that was left out.
 *
 * <p>The regression sees only the words and word pairs that a model {@linkplain CommonFeatures may store}.
 */
final class CorrectionFit {
    /** Allows for the rare word pairs, which are about half of a row's squared norm and get no weight. */
    private static final double COST = 20;

    private static final int FEW_ARTICLES = 50;
    private static final int MANY_ARTICLES = 300;

    /** The value of a dense feature's flag once it is fully released. Sparse features have a norm of at most 1. */
    private static final double FLAG_VALUE = 0.06;

    /** The log-odds below which the base model takes a paragraph for story text, with few and with many articles. */
    private static final double STORY_WITH_FEW = -2;

    private static final double STORY_WITH_MANY = -8;

    /** More such paragraphs in one article are other articles, even if they recur. */
    static final int LONGEST_NOTICE = 6;

    /** A notice that reads like story counts this often. Otherwise three labels leave it just below the drop threshold. */
    private static final int NOTICE_COPIES = 2;

    private final double release;
    private final Calibration.Platt platt;
    private final WordPenalty penalty;
    private final UnaryOperator<Example> original;

    /** A fitted correction, for uncalibrated scores. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Result(
            double scale,
            double bias,
            long[] keys,
            double[] weights,
            boolean dense,
            SortedMap<String, String> provenance) {
        FineTuning tuning() {
            return FineTuning.of(scale, bias, keys, weights, dense);
        }

        /** Returns a function to the corrected score. */
        ToDoubleFunction<TrainingRow.Input> scorer() {
            Map<Long, Double> byKey = new HashMap<>();
            for (int i = 0; i < keys.length; i++) {
                byKey.put(keys[i], weights[i]);
            }
            return input -> {
                double score = scale * input.score() + bias;
                for (int i = 0; i < input.keys().length; i++) {
                    score += byKey.getOrDefault(input.keys()[i], 0.0)
                            * (i < input.values().length ? input.values()[i] : 1);
                }
                return score;
            };
        }
    }

    /**
     * Prepares the fit.
     *
     * @param newArticles excludes the base model's training articles, where it is overconfident
     * @param original gives the row of the user's data that a row stands for
     */
    CorrectionFit(int newArticles, Calibration calibration, WordPenalty penalty, UnaryOperator<Example> original) {
        this.original = original;
        this.release = release(newArticles);
        this.platt = calibration instanceof Calibration.Platt own ? own : new Calibration.Platt(1, 0);
        this.penalty = penalty;
    }

    /** Fits the correction. The rows may be empty. */
    Result of(List<TrainingRow> all) {
        LongPredicate mayStore = CommonFeatures.in(
                all.stream().map(TrainingRow::label).map(original).toList(),
                row -> all.get(row).input().sparseKeys());
        List<TrainingRow> rows = all.parallelStream()
                .filter(learnable(all))
                .map(row -> penalized(row.with(row.input().only(mayStore))))
                .toList();
        double flag = FLAG_VALUE * release;
        LogisticRegression regression = new LogisticRegression();
        regression.pinOffset(
                DesignMatrix.BASE, (int) Math.min(LogisticRegression.FIRMLY, Math.ceil(1 / (release * release))));
        DesignMatrix design = new DesignMatrix(rows, flag);
        for (int r = 0; r < rows.size(); r++) {
            TrainingRow row = rows.get(r);
            int copies = row.recurs() && isSpamLikeStory(row) ? NOTICE_COPIES : 1;
            regression.add(row.spam(), design.row(r, logOdds(row.input().score())), copies);
        }
        LogisticRegression.Fit fit = regression.fit(design.columns(), COST);
        DesignMatrix.Weights weights = design.weights(fit.weights());

        // The model applies its calibration after the correction, so convert back to uncalibrated scores.
        double scale = fit.weights()[DesignMatrix.BASE];
        double bias = (fit.bias() + weights.bias() + (scale - 1) * platt.intercept()) / platt.slope();
        double[] values = new double[weights.keys().length];
        for (int i = 0; i < values.length; i++) {
            values[i] = weights.values()[i] * penalty.factor(weights.keys()[i]) / platt.slope();
        }
        return new Result(scale, bias, weights.keys(), values, flag > 0, fit.provenance());
    }

    /** Returns the labels that do not enter the regression. */
    List<Example> leftOut(List<TrainingRow> rows) {
        return rows.stream()
                .filter(learnable(rows).negate())
                .map(TrainingRow::label)
                .toList();
    }

    private Predicate<TrainingRow> learnable(List<TrainingRow> rows) {
        Map<Integer, Long> perArticle = rows.stream()
                .filter(row -> row.recurs() && isSpamLikeStory(row))
                .collect(Collectors.groupingBy(TrainingRow::article, Collectors.counting()));
        return row ->
                !isSpamLikeStory(row) || (row.recurs() && perArticle.getOrDefault(row.article(), 0L) <= LONGEST_NOTICE);
    }

    private boolean isSpamLikeStory(TrainingRow row) {
        return row.spam()
                && logOdds(row.input().score()) < STORY_WITH_FEW + release * (STORY_WITH_MANY - STORY_WITH_FEW);
    }

    private TrainingRow penalized(TrainingRow row) {
        float[] values = row.input().values().clone();
        for (int i = 0; i < values.length; i++) {
            values[i] *= (float) penalty.factor(row.input().keys()[i]);
        }
        return row.with(new TrainingRow.Input(row.input().score(), row.input().keys(), values));
    }

    /** Returns the spam probability for an uncalibrated score. */
    double probability(double score) {
        return Logistic.of(logOdds(score));
    }

    private double logOdds(double score) {
        return platt.slope() * score + platt.intercept();
    }

    private static double release(int newArticles) {
        return Math.clamp((double) (newArticles - FEW_ARTICLES) / (MANY_ARTICLES - FEW_ARTICLES), 0, 1);
    }

    /** Returns the lowest drop threshold that may be selected. Only many articles have enough story to check a lower one on. */
    static double lowestThreshold(DecisionPolicy base, int newArticles) {
        return newArticles < MANY_ARTICLES ? base.drop() : Math.min(base.drop(), 0.5);
    }
}
