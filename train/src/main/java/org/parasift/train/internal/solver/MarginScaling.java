package org.parasift.train.internal.solver;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.Link;

/**
 * Converts the margins of one-vs-rest SVMs to scores whose softmax gives calibrated probabilities:
 *
 * <pre>
 * score(label) = slope * margin(label) + priorWeight * ln(frequency of the label)
 * </pre>
 *
 * This is temperature scaling (Guo et al., On calibration of modern neural networks, 2017), with a second term that corrects the
 * bias towards frequent labels. For two labels it amounts to Platt scaling. With only two parameters, it suits few rows and rare
 * labels, and it can be folded into the weights. Immutable.
 *
 * @param logPriors the logarithm of each label's frequency
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record MarginScaling(double slope, double priorWeight, double[] logPriors) {

    // A Gaussian prior decides where the rows do not.
    private static final double DEFAULT_SLOPE = 3;
    private static final double SLOPE_PRECISION = 0.5;
    private static final double PRIOR_WEIGHT_PRECISION = 1;

    /** Held-out margins that say nothing must not reverse the model. */
    private static final double MIN_SLOPE = 0.25;

    // The fit reads evenly spaced rows with about this many margins, but not fewer than the minimum.
    private static final int SAMPLED_MARGINS = 20_000;
    private static final int MIN_SAMPLED_ROWS = 1000;

    private static final int MAX_STEPS = 30;
    private static final double CONVERGED = 1e-2;

    /**
     * Fits the scaling to held-out margins.
     *
     * @param margins by row and output; two labels have one output
     * @param rows has the label of each row
     * @param chosen the rows to read
     */
    public static MarginScaling fit(float[][] margins, FeatureMatrix rows, int[] chosen) {
        int size = Math.min(
                chosen.length,
                Math.max(MIN_SAMPLED_ROWS, SAMPLED_MARGINS / rows.labels().size()));
        int[] sample = IntStream.range(0, size)
                .map(i -> chosen[(int) ((long) i * chosen.length / size)])
                .toArray();
        double[] logPriors = Arrays.stream(rows.support())
                .mapToDouble(count -> StrictMath.log(Math.max(1.0, count) / rows.size()))
                .toArray();
        Point point = new MarginScaling(DEFAULT_SLOPE, 0, logPriors).measure(margins, rows.label(), sample);
        double length = 1;
        for (int step = 0; step < MAX_STEPS && length * point.distance() > CONVERGED; step++) {
            Point next = point.moved(length).measure(margins, rows.label(), sample);
            boolean isBetter = next.loss < point.loss;
            length = isBetter ? 1 : length / 2;
            point = isBetter ? next : point;
        }
        MarginScaling best = point.scaling;
        return best.slope >= MIN_SLOPE
                ? best
                : new MarginScaling(MIN_SLOPE, Math.clamp(best.priorWeight, 0, 1), logPriors);
    }

    /** A scaling with its penalized log loss, and the step of Newton's method from it. */
    private record Point(MarginScaling scaling, double loss, double slopeStep, double priorStep) {

        double distance() {
            return Math.abs(slopeStep) + Math.abs(priorStep);
        }

        MarginScaling moved(double length) {
            return new MarginScaling(
                    scaling.slope + length * slopeStep, scaling.priorWeight + length * priorStep, scaling.logPriors);
        }
    }

    /** The gradient is the expected minus the actual value of the two terms, and the Hessian is their covariance. */
    private Point measure(float[][] margins, int[] label, int[] sample) {
        double bySlope = SLOPE_PRECISION * (slope - DEFAULT_SLOPE);
        double byPrior = PRIOR_WEIGHT_PRECISION * priorWeight;
        double loss = (bySlope * (slope - DEFAULT_SLOPE) + byPrior * priorWeight) / 2;
        double marginVariance = SLOPE_PRECISION;
        double priorVariance = PRIOR_WEIGHT_PRECISION;
        double covariance = 0;
        double[] probabilities = new double[logPriors.length];
        for (int row : sample) {
            probabilities(margins[row], probabilities);
            double meanMargin = 0;
            double meanPrior = 0;
            for (int l = 0; l < probabilities.length; l++) {
                meanMargin += probabilities[l] * margin(margins[row], l);
                meanPrior += probabilities[l] * logPriors[l];
            }
            for (int l = 0; l < probabilities.length; l++) {
                double ofMargin = margin(margins[row], l) - meanMargin;
                double ofPrior = logPriors[l] - meanPrior;
                marginVariance += probabilities[l] * ofMargin * ofMargin;
                priorVariance += probabilities[l] * ofPrior * ofPrior;
                covariance += probabilities[l] * ofMargin * ofPrior;
            }
            bySlope += meanMargin - margin(margins[row], label[row]);
            byPrior += meanPrior - logPriors[label[row]];
            loss -= StrictMath.log(Math.max(Double.MIN_NORMAL, probabilities[label[row]]));
        }
        double determinant = marginVariance * priorVariance - covariance * covariance;
        return new Point(
                this,
                loss,
                (covariance * byPrior - priorVariance * bySlope) / determinant,
                (covariance * bySlope - marginVariance * byPrior) / determinant);
    }

    /** The first of two labels has the opposite margin of the second. */
    private static double margin(float[] margins, int label) {
        return margins.length > 1 ? margins[label] : label == 0 ? -margins[0] : margins[0];
    }

    /** Writes the probability of each label. */
    public void probabilities(float[] margins, double[] into) {
        for (int label = 0; label < into.length; label++) {
            into[label] = slope * margin(margins, label) + priorWeight * logPriors[label];
        }
        Link.SOFTMAX.apply(into);
    }

    /** Returns the model whose scores are the scaled margins, given each output's weights and bias. */
    public LinearFit applyTo(float[][] weights) {
        int columns = weights[0].length - 1;
        return new LinearFit(Link.SOFTMAX, logPriors.length, columns, (column, label) -> {
            float ofOutput = weights[weights.length > 1 ? label : 0][column];
            double scaled = slope * (weights.length == 1 && label == 0 ? -ofOutput : ofOutput);
            return column < columns ? scaled : scaled + priorWeight * logPriors[label];
        });
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.2f * margin + %.2f * ln(label frequency)", slope, priorWeight);
    }
}
