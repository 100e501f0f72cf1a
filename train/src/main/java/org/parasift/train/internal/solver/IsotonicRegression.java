package org.parasift.train.internal.solver;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.Calibration;

/**
 * Calibrates probabilities by isotonic regression, using the pool-adjacent-violators algorithm (Ayer et al., 1955;
 * Zadrozny and Elkan, 2002) and linear interpolation between the centres of the steps. A positive row is added below
 * all others and a negative row above them, so no calibrated probability is 0 or 1.
 */
public final class IsotonicRegression {
    private IsotonicRegression() {}

    /** Fits a curve to one or more rows, given each row's predicted probability in [0, 1] and whether it has the label. */
    public static Calibration.Isotonic fit(double[] probability, boolean[] truth) {
        double[] all = Arrays.stream(probability).sorted().toArray();
        double[] positive = IntStream.range(0, truth.length)
                .filter(i -> truth[i])
                .mapToDouble(i -> probability[i])
                .sorted()
                .toArray();
        List<Pool> pools = new ArrayList<>();
        int found = 0;
        for (int from = 0; from < all.length; ) {
            double at = all[from];
            Pool pool = new Pool(0, 0, 0, 0);
            for (; from < all.length && all[from] == at; from++) {
                boolean hit = found < positive.length && positive[found] == at;
                found += hit ? 1 : 0;
                pool = pool.and(new Pool(at, 1, hit ? 1 : 0, 1));
            }
            if (pools.isEmpty()) {
                pool = pool.and(new Pool(0, 0, 1, 1));
            }
            if (from == all.length) {
                pool = pool.and(new Pool(0, 0, 0, 1));
            }
            add(pool, pools);
        }
        List<Double> before = new ArrayList<>();
        List<Double> after = new ArrayList<>();
        for (Pool pool : pools) {
            double middle = pool.sum / pool.rows;
            before.add(before.isEmpty() ? middle : Math.max(middle, Math.nextUp(before.getLast())));
            after.add(pool.share());
        }
        return new Calibration.Isotonic(before, after);
    }

    /** Appends a pool and merges it with preceding pools whose positive fraction is not lower. */
    private static void add(Pool added, List<Pool> pools) {
        Pool last = added;
        while (!pools.isEmpty() && pools.getLast().share() >= last.share()) {
            last = pools.removeLast().and(last);
        }
        pools.add(last);
    }

    /**
     * Adjacent rows that share one calibrated probability.
     *
     * @param sum the sum of their uncalibrated probabilities
     * @param rows the number of real rows
     * @param positive the number of positive rows, including the added one
     * @param weight the number of rows, including the added ones
     */
    private record Pool(double sum, int rows, int positive, int weight) {
        Pool and(Pool other) {
            return new Pool(sum + other.sum, rows + other.rows, positive + other.positive, weight + other.weight);
        }

        double share() {
            return (double) positive / weight;
        }
    }
}
