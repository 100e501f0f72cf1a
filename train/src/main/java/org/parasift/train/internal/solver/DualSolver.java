package org.parasift.train.internal.solver;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Solves LibLinear's logistic regression (L2R_LR) for one label against the rest, by coordinate descent in the dual over a {@link
 * SolverMatrix}.
 *
 * <pre>
 * minimize  |w|² / 2 + sum over rows i of C(i) * ln(1 + exp(-y(i) * (w · x(i))))      y(i) = 1 or -1; w has the bias in it
 * </pre>
 *
 * This is strictly convex, so the solution is unique. Each row has a dual variable {@code a(i)}, and
 * {@code w = sum of a(i) y(i) x(i)}. A step solves for one {@code a(i)} with the others held fixed; it reads the row once to compute
 * {@code w · x(i)} and once to update {@code w}. Columns that only one row has need no weight: what they add to
 * {@code y(i) (w · x(i))} is {@code a(i)} times the square of their length.
 *
 * <p>The step is solved for {@code t = ln(a / (C - a))} instead of {@code a}, where the equation is nearly a straight line and has
 * no poles. The solver stops by the rule of LibLinear's primal solver, made ten times stricter, which costs few extra passes: the
 * gradient of the objective is {@code eps / 10 * min(positive, negative) / rows} times what it was at {@code w = 0}.
 *
 * <p>Sources: H.-F. Yu, F.-L. Huang, C.-J. Lin, Dual coordinate descent methods for logistic regression and maximum entropy models,
 * Machine Learning 85, 2011; R.-E. Fan, K.-W. Chang, C.-J. Hsieh, X.-R. Wang, C.-J. Lin, LIBLINEAR: A library for large linear
 * classification, JMLR 9, 2008.
 *
 * <p>Owned by one thread. Deterministic.
 */
final class DualSolver {
    /** The pass limit, after which LibLinear also switches to another method. */
    static final int MAX_PASSES = 300;

    /** How much stricter the stopping rule is than LibLinear's. */
    private static final double STRICTNESS = 0.1;

    private final SolverMatrix rows;
    private final double eps;

    /** The sign and the cost of each row; cost 0 excludes a row. */
    private final boolean[] positive;

    private final double[] cost;
    private final SplittableRandom random;

    /** The solution: {@code a(i)}, and {@code w} as weights of shared columns and a bias. */
    private final double[] dual;

    private final double[] weights;
    private double bias;

    DualSolver(SolverMatrix rows, double eps, boolean[] positive, double[] cost, long seed) {
        this.rows = rows;
        this.eps = eps;
        this.positive = positive;
        this.cost = cost;
        this.dual = new double[cost.length];
        this.weights = new double[rows.shared];
        this.random = new SplittableRandom(seed);
    }

    /** Returns {@code w} by {@linkplain SolverMatrix#column column}. A group's weight is {@code a(i) y(i)} times its value. */
    double[] solution() {
        double[] all = Arrays.copyOf(weights, rows.columns() + 1);
        for (int r = 0; r < dual.length; r++) {
            double factor = positive[r] ? dual[r] : -dual[r];
            for (int g = rows.groupStart[r]; g < rows.groupStart[r + 1]; g++) {
                all[rows.shared + g] = factor * rows.groupValue[g];
            }
        }
        all[rows.columns()] = bias;
        return all;
    }

    private void change(int row, double by) {
        double factor = positive[row] ? by : -by;
        rows.add(row, factor, weights);
        bias += factor;
    }

    /** {@code y(i) (w · x(i))}. */
    private double agreement(int row) {
        double score = rows.dot(row, weights) + bias;
        return (positive[row] ? score : -score) + dual[row] * rows.ownSquares[row];
    }

    private int[] active() {
        return IntStream.range(0, cost.length).filter(r -> cost[r] > 0).toArray();
    }

    private void shuffle(int[] order, int size) {
        for (int i = 0; i < size; i++) {
            int other = i + random.nextInt(size - i);
            int swapped = order[i];
            order[i] = order[other];
            order[other] = swapped;
        }
    }

    /** Solves the problem; false if it does not converge in {@value #MAX_PASSES} passes. */
    boolean solve() {

        int[] order = active();
        int positives = 0;
        double[] part = new double[dual.length];
        for (int row : order) {
            positives += positive[row] ? 1 : 0;
            part[row] = -cost[row] / 2;
        }
        double share = (double) Math.max(1, Math.min(positives, order.length - positives)) / order.length;
        double enough = STRICTNESS * eps * share * norm(part); // the gradient at w = 0
        // A row that adds less than this to the squared gradient is not updated, which saves half of the work on it.
        double negligible = 0.01 * enough * enough / order.length;
        // The gradient is computed only when its estimate is at most this.
        double worthMeasuring = enough;
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            shuffle(order, order.length);
            double sum = 0;
            for (int row : order) {
                double agreement = agreement(row);
                double difference = dual[row] - cost[row] / (1 + Math.exp(agreement));
                double own = difference * difference * rows.squares[row];
                sum += own;
                if (own > negligible) {
                    double before = dual[row];
                    dual[row] = step(before, agreement, rows.squares[row], cost[row]);
                    change(row, dual[row] - before);
                }
            }
            // The root of the sum estimates the gradient: it would be exact if no two rows had a column in common.
            if (Math.sqrt(sum) <= worthMeasuring) {
                for (int row : order) {
                    part[row] = dual[row] - cost[row] / (1 + Math.exp(agreement(row)));
                }
                double gradient = norm(part);
                if (gradient <= enough) {
                    return true;
                }
                // The estimate was too low, since many small parts add up in common columns.
                worthMeasuring = Math.sqrt(sum) * Math.min(0.7, enough / gradient);
                negligible *= 0.01;
            }
        }
        return false;
    }

    /** Returns the norm of {@code sum of part(i) y(i) x(i)}. */
    private double norm(double[] part) {
        double[] sum = new double[rows.shared];
        double sumBias = 0;
        double length = 0;
        for (int r = 0; r < part.length; r++) {
            if (part[r] != 0) {
                double factor = positive[r] ? part[r] : -part[r];
                rows.add(r, factor, sum);
                sumBias += factor;
                length += part[r] * part[r] * rows.ownSquares[r];
            }
        }
        for (double of : sum) {
            length += of * of;
        }
        return Math.sqrt(length + sumBias * sumBias);
    }

    /**
     * Returns the {@code a} that solves {@code square * (a - before) + agreement + ln(a / (cost - a)) = 0}, using
     * Newton's method on {@code t = ln(a / (cost - a))} within the bounds implied by {@code 0 < a < cost}.
     */
    static double step(double before, double agreement, double square, double cost) {
        double high = square * before - agreement;
        double low = high - square * cost;
        double t = before > 0 && before < cost ? Math.log(before / (cost - before)) : -agreement;
        t = Math.min(high, Math.max(low, t));
        double a = cost / (1 + Math.exp(-t));
        for (int i = 0; i < 50; i++) {
            double error = square * (a - before) + agreement + t;
            if (error > 0) {
                high = t;
            } else {
                low = t;
            }
            double next = t - error / (1 + square * a * (1 - a / cost));
            if (!(next > low && next < high)) {
                next = (low + high) / 2;
            }
            double moved = next - t;
            t = next;
            a = cost / (1 + Math.exp(-t));
            if (Math.abs(moved) < 1e-6) {
                break;
            }
        }
        return a;
    }
}
