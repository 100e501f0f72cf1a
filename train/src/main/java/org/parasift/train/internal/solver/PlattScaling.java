package org.parasift.train.internal.solver;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.Calibration;

/**
 * Calibrates scores with the curve {@code logistic(slope * margin + intercept)}. It is fitted by Newton's method with
 * backtracking and smoothed targets (Lin, Lin and Weng, A note on Platt's probabilistic outputs for support vector
 * machines, 2007).
 */
public final class PlattScaling {
    private PlattScaling() {}

    /**
     * Finds the maximum-likelihood slope and intercept, given each row's finite score (such as its log-odds) and label.
     *
     * @throws IllegalArgumentException if higher scores do not make the label more likely
     */
    public static Calibration.Platt fit(double[] margin, boolean[] truth) {
        double[] line = line(margin, truth);
        return new Calibration.Platt(line[0], line[1]);
    }

    /** Fits the slope and intercept without checking the slope's sign. */
    public static double[] line(double[] margin, boolean[] truth) {
        long positive = IntStream.range(0, truth.length).filter(i -> truth[i]).count();
        double high = (positive + 1.0) / (positive + 2.0);
        double low = 1.0 / (truth.length - positive + 2.0);
        double[] target = new double[truth.length];
        Arrays.setAll(target, i -> truth[i] ? high : low);
        double slope = 0;
        double intercept = StrictMath.log((positive + 1.0) / (truth.length - positive + 1.0));
        double loss = loss(margin, target, slope, intercept);
        for (int iteration = 0; iteration < 100; iteration++) {
            double h11 = 1e-12;
            double h22 = 1e-12;
            double h21 = 0;
            double g1 = 0;
            double g2 = 0;
            for (int i = 0; i < margin.length; i++) {
                double p = 1 / (1 + StrictMath.exp(-(slope * margin[i] + intercept)));
                double d1 = p - target[i];
                double d2 = p * (1 - p);
                h11 += margin[i] * margin[i] * d2;
                h22 += d2;
                h21 += margin[i] * d2;
                g1 += margin[i] * d1;
                g2 += d1;
            }
            if (Math.abs(g1) < 1e-9 && Math.abs(g2) < 1e-9) {
                break;
            }
            double determinant = h11 * h22 - h21 * h21;
            double stepSlope = -(h22 * g1 - h21 * g2) / determinant;
            double stepIntercept = -(-h21 * g1 + h11 * g2) / determinant;
            double descent = g1 * stepSlope + g2 * stepIntercept;
            for (double size = 1; ; size /= 2) {
                double newSlope = slope + size * stepSlope;
                double newIntercept = intercept + size * stepIntercept;
                if (size < 1e-10 || (newSlope == slope && newIntercept == intercept)) {
                    return new double[] {slope, intercept}; // no step lowers the loss
                }
                double newLoss = loss(margin, target, newSlope, newIntercept);
                if (newLoss < loss + 1e-4 * size * descent) {
                    slope = newSlope;
                    intercept = newIntercept;
                    loss = newLoss;
                    break;
                }
            }
        }
        return new double[] {slope, intercept};
    }

    private static double loss(double[] margin, double[] target, double slope, double intercept) {
        double loss = 0;
        for (int i = 0; i < margin.length; i++) {
            double score = slope * margin[i] + intercept;
            // -(t ln p + (1 - t) ln (1 - p)), without overflow
            loss += score >= 0
                    ? (1 - target[i]) * score + StrictMath.log1p(StrictMath.exp(-score))
                    : -target[i] * score + StrictMath.log1p(StrictMath.exp(score));
        }
        return loss;
    }
}
