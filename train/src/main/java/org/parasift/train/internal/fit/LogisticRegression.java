package org.parasift.train.internal.fit;

import de.bwaldvogel.liblinear.FeatureNode;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.parasift.train.internal.tribuo.NumberedLibLinear;
import org.parasift.train.internal.tribuo.NumberedLibLinear.Row;

/** Fits an L2-regularized binary logistic regression over numbered features with Tribuo's pure-Java LibLinear trainer. */
public final class LogisticRegression {
    /** The number of rounds at which {@link #pinOffset} leaves an offset nearly fixed. */
    public static final int FIRMLY = 160;

    private static final int ODDS = 11;
    private static final double TOLERANCE = 1e-4;

    /** Weights are rounded to this step, because LibLinear uses {@code Math.exp}, whose last bit depends on the platform. */
    private static final double STEP = 0x1p-12;

    private final List<Row> rows = new ArrayList<>();

    /** Holds the fitted log-odds of the positive class, and Tribuo's provenance as manifest entries. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Fit(double bias, double[] weights, SortedMap<String, String> provenance) {}

    /** Adds an example. */
    public void add(boolean positive, SparseRow features) {
        add(positive, features, 1);
    }

    /** Adds an example that counts several times. */
    public void add(boolean positive, SparseRow features, int copies) {
        Row row = new Row(positive, features.nodes());
        for (int copy = 0; copy < copies; copy++) {
            rows.add(row);
        }
    }

    /**
     * Makes a feature of log-odds an offset, which LibLinear does not support. Pseudo-examples hold its weight near 1 and
     * the intercept near 0: in each round, the feature gives odds of 11 to 1 and is right 11 times out of 12.
     */
    public void pinOffset(int feature, int rounds) {
        double logOdds = StrictMath.log(ODDS);
        FeatureNode[] likely = new SparseRow().put(feature, logOdds).nodes();
        FeatureNode[] unlikely = new SparseRow().put(feature, -logOdds).nodes();
        for (int i = 0; i < rounds * (ODDS + 1); i++) {
            boolean right = i % (ODDS + 1) != 0;
            rows.add(new Row(right, likely));
            rows.add(new Row(!right, unlikely));
        }
    }

    /**
     * Fits the examples, which must include both classes.
     *
     * @param features the number of features, which no column of an example reaches
     * @param cost the inverse of the regularization strength
     */
    public Fit fit(int features, double cost) {
        return fit(features, cost, TOLERANCE);
    }

    /** Fits the examples until the gradient has shrunk by the factor {@code tolerance}. */
    public Fit fit(int features, double cost, double tolerance) {
        FeatureNode bias = new FeatureNode(features + 1, 1);
        rows.forEach(row -> row.nodes()[row.nodes().length - 1] = bias);
        NumberedLibLinear.Solution solution = NumberedLibLinear.solve(rows, features, cost, tolerance);
        double[] weights = new double[features];
        for (int feature = 0; feature < features; feature++) {
            weights[feature] = rounded(solution.weights()[feature]);
        }
        return new Fit(rounded(solution.weights()[features]), weights, solution.provenance());
    }

    private static double rounded(double weight) {
        return Math.rint(weight / STEP) * STEP;
    }
}
