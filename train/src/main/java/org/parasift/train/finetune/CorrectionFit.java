package org.parasift.train.finetune;

import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import org.parasift.classify.Calibration;
import org.parasift.classify.FineTuning;
import org.parasift.train.fit.KeyNumbers;

/**
 * Fits the linear correction of a model's spam score.
 *
 * <p>The model's calibrated log-odds should enter the regression as an offset, which LibLinear does not support. They are
 * therefore a feature, and pseudo-examples hold its weight near 1 and the intercept near 0: in these examples the base model
 * gives odds of 11 to 1 and is right 11 times out of 12.
 *
 * <p>Word weights affect few paragraphs and are safe to learn from any amount of data. Dense features, the scale and the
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
    private static final int MOST_PRIOR_ROUNDS = 160;

    /** The feature number of the base model's log-odds. */
    private static final int BASE = 0;

    private CorrectionFit() {}

    /**
     * Holds the inputs of a paragraph.
     *
     * @param score the base model's uncalibrated score
     * @param values the values of the sparse features, whose keys come first; the other keys are flags
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Input(double score, long[] keys, float[] values) {}

    record Row(Input input, boolean spam) {}

    record Result(FineTuning tuning, SortedMap<String, String> provenance) {}

    /**
     * Fits the correction.
     *
     * @param newArticles how many of the articles did not train the base model, which is overconfident on the others
     */
    static Result of(List<Row> rows, int newArticles, Calibration calibration) {
        Calibration.Platt platt = calibration instanceof Calibration.Platt own ? own : new Calibration.Platt(1, 0);
        double release =
                Math.max(0, Math.min(1, (double) (newArticles - FEW_ARTICLES) / (MANY_ARTICLES - FEW_ARTICLES)));
        double flag = FLAG_VALUE * release;
        LogisticRegression regression = new LogisticRegression();
        addPrior(regression, (int) Math.min(MOST_PRIOR_ROUNDS, Math.ceil(1 / (release * release))));

        KeyNumbers numbers = new KeyNumbers();
        long[] keys = new long[1 << 10];
        double[] units = new double[keys.length];
        for (Row row : rows) {
            Input input = row.input();
            int size = flag > 0 ? input.keys().length : input.values().length;
            int[] features = new int[size + 1];
            double[] values = new double[size + 1];
            for (int i = 0; i < size; i++) {
                int number = numbers.number(input.keys()[i]);
                if (number == keys.length) {
                    keys = Arrays.copyOf(keys, 2 * number);
                    units = Arrays.copyOf(units, 2 * number);
                }
                boolean sparse = i < input.values().length;
                keys[number] = input.keys()[i];
                units[number] = sparse ? 1 : flag;
                features[i] = number + 1;
                values[i] = sparse ? input.values()[i] : flag;
            }
            features[size] = BASE;
            values[size] = platt.slope() * input.score() + platt.intercept();
            regression.add(row.spam(), features, values, size + 1);
        }
        LogisticRegression.Fit fit = regression.fit(numbers.size() + 1, COST, 1);

        // The model applies its calibration after the correction, so convert back to uncalibrated scores.
        double[] weights = new double[numbers.size()];
        int kept = 0;
        for (int number = 0; number < numbers.size(); number++) {
            if (fit.weights()[number + 1] != 0) {
                keys[kept] = keys[number];
                weights[kept++] = fit.weights()[number + 1] * units[number] / platt.slope();
            }
        }
        double scale = fit.weights()[BASE];
        double bias = (fit.bias() + (scale - 1) * platt.intercept()) / platt.slope();
        return new Result(
                FineTuning.of(scale, bias, Arrays.copyOf(keys, kept), Arrays.copyOf(weights, kept), flag > 0),
                fit.provenance());
    }

    private static void addPrior(LogisticRegression regression, int rounds) {
        double logOdds = StrictMath.log(ODDS);
        for (int i = 0; i < rounds * (ODDS + 1); i++) {
            boolean right = i % (ODDS + 1) != 0;
            regression.add(right, new int[] {BASE}, new double[] {logOdds}, 1);
            regression.add(!right, new int[] {BASE}, new double[] {-logOdds}, 1);
        }
    }
}
