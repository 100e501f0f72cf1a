package org.parasift.train.internal.solver;

import java.util.Arrays;
import java.util.BitSet;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Solves {@value #LANES} of the problems of an {@link SvmProblem} together, by coordinate descent in the dual. Each has a
 * <em>lane</em> in the array of weights, so one read of a row, and one cache miss per feature, serves all of them. Usually they are
 * one label's five folds and its fit on all rows.
 *
 * <pre>
 * minimize  |w|² / 2 + sum over rows i of C(i) * max(0, 1 - y(i) (w · x(i)))²      y(i) = 1 or -1; w has the bias in it
 * </pre>
 *
 * This is LibLinear's L2R_L2LOSS_SVC_DUAL. Each row has a dual variable {@code a(i)}, and {@code w = sum of a(i) y(i) x(i)}. A step
 * solves for one {@code a(i)} with the others held fixed. The solver stops by LibLinear's rule, when all projected gradients of one
 * pass over all rows lie within {@code eps}. Between such passes, it visits only the rows that changed.
 *
 * <p>Source: C.-J. Hsieh, K.-W. Chang, C.-J. Lin, S. S. Keerthi, S. Sundararajan, A dual coordinate descent method for large-scale
 * linear SVM, ICML 2008.
 *
 * <p>Owned by one thread. Deterministic.
 */
final class SvmBlock {

    static final int LANES = 6;

    /** The limit of passes, which is the default of Tribuo's LibLinear trainer. */
    private static final int MAX_PASSES = 1000;

    /** A row whose projected gradients are below this fraction of {@code eps} is not updated, which saves half of the updates. */
    private static final float NEGLIGIBLE = 0.1f;

    /** Rows are shuffled in runs of up to this many, because reading them in memory order saves a quarter of the time. */
    private static final int LONGEST_RUN = 8;

    /** Runs are shorter where there would be fewer than this many. */
    private static final int MIN_RUNS = 1000;

    private final SvmProblem problem;
    private final FeatureMatrix rows;
    private final float[] squares;
    private final Lane[] lanes;

    /** By column and then by lane. The last column is the bias. */
    private final float[] weights;

    /** By row and then by lane. */
    private final float[] duals;

    /** The margins of the current row, and then the multiples of it to add to the weights. */
    private final float[] scratch = new float[LANES];

    /** One problem. The costs are those of a row on either side, before its own weight. */
    private record Lane(int output, int fold, BitSet positives, float positiveCost, float negativeCost) {

        boolean holdsOut(int foldOfRow) {
            return fold == foldOfRow && fold != SvmProblem.NO_FOLD;
        }
    }

    /** Takes the problems from a number on. They are numbered by output and then by fold. */
    SvmBlock(SvmProblem problem, int first, float[] squares) {
        this.problem = problem;
        this.rows = problem.rows();
        this.squares = squares;
        int perOutput = problem.folds() + 1;
        this.lanes = IntStream.range(first, Math.min(first + LANES, problem.outputs() * perOutput))
                .mapToObj(number -> lane(problem, number / perOutput, number % perOutput + SvmProblem.NO_FOLD))
                .toArray(Lane[]::new);
        this.weights = new float[Math.multiplyExact(rows.columns() + 1, LANES)];
        this.duals = new float[Math.multiplyExact(rows.size(), LANES)];
    }

    /** Balances as LibLinear does: with two labels both sides are weighted, and with more only the positive one. */
    private static Lane lane(SvmProblem problem, int output, int fold) {
        BitSet positives = problem.positives().get(output);
        float cost = (float) problem.settings().cost();
        if (!problem.settings().balanced()) {
            return new Lane(output, fold, positives, cost, cost);
        }
        int labels = problem.rows().labels().size();
        int positive = positives.cardinality();
        float perLabel = (float) problem.rows().size() / labels;
        float negativeFactor =
                labels == 2 ? perLabel / Math.max(1, problem.rows().size() - positive) : 1;
        return new Lane(output, fold, positives, cost * perLabel / Math.max(1, positive), cost * negativeFactor);
    }

    /** Solves the problems, and calls back before each pass. */
    void solve(Runnable beforePass) {
        float eps = (float) problem.settings().eps();
        SplittableRandom random = new SplittableRandom(problem.seed());
        int[] all = IntStream.range(0, rows.size()).toArray();
        int[] active = all;
        boolean[] changed = new boolean[all.length];
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            beforePass.run();
            boolean isSolved = visit(active, NEGLIGIBLE * eps, changed, random) <= eps / 2;
            if (isSolved && active.length == all.length) {
                return;
            }
            active = isSolved
                    ? all
                    : Arrays.stream(active).filter(row -> changed[row]).toArray();
        }
    }

    /** Takes a step for each of some rows, in random order, and returns the largest projected gradient. */
    private float visit(int[] active, float negligible, boolean[] changed, SplittableRandom random) {
        float worst = 0;
        int length = Math.clamp(active.length / MIN_RUNS, 1, LONGEST_RUN);
        for (int run : shuffled(Math.ceilDiv(active.length, length), random)) {
            int end = Math.min(active.length, (run + 1) * length);
            for (int i = run * length; i < end; i++) {
                float violation = step(active[i], negligible);
                changed[active[i]] = violation > negligible;
                worst = Math.max(worst, violation);
            }
        }
        return worst;
    }

    private static int[] shuffled(int size, SplittableRandom random) {
        int[] order = new int[size];
        for (int i = 0; i < size; i++) {
            int other = random.nextInt(i + 1);
            order[i] = order[other];
            order[other] = i;
        }
        return order;
    }

    /** Solves for the dual variables of a row, unless all its projected gradients are negligible. Returns the largest. */
    private float step(int row, float negligible) {
        margins(row);
        float rowWeight = rows.weight() == null ? 1 : rows.weight()[row];
        int foldOfRow = problem.foldOfRow()[row];
        float violation = 0;
        for (int k = 0; k < lanes.length; k++) {
            Lane lane = lanes[k];
            boolean isPositive = lane.positives.get(row);
            float cost = rowWeight * (isPositive ? lane.positiveCost : lane.negativeCost);
            if (lane.holdsOut(foldOfRow) || cost == 0) {
                scratch[k] = 0;
                continue;
            }
            float sign = isPositive ? 1 : -1;
            float dual = duals[row * LANES + k];
            float diagonal = 0.5f / cost;
            float gradient = sign * scratch[k] - 1 + dual * diagonal;
            violation = Math.max(violation, dual == 0 ? -gradient : Math.abs(gradient));
            scratch[k] = sign * Math.max(-dual, -gradient / (squares[row] + diagonal));
        }
        if (violation > negligible) {
            for (int k = 0; k < lanes.length; k++) {
                duals[row * LANES + k] += lanes[k].positives.get(row) ? scratch[k] : -scratch[k];
            }
            Arrays.fill(scratch, lanes.length, LANES, 0);
            add(row);
        }
        return violation;
    }

    /** Writes a row's margins to {@link #scratch}. The lanes are unrolled, so that their sums stay in registers. */
    private void margins(int row) {
        float[] w = weights;
        int[] columns = rows.column();
        float[] values = rows.value();
        int bias = rows.columns() * LANES;
        float offset = problem.offsets() == null ? 0 : problem.offsets()[row];
        float a = offset + w[bias];
        float b = offset + w[bias + 1];
        float c = offset + w[bias + 2];
        float d = offset + w[bias + 3];
        float e = offset + w[bias + 4];
        float f = offset + w[bias + 5];
        int end = rows.start()[row + 1];
        for (int i = rows.start()[row]; i < end; i++) {
            int at = columns[i] * LANES;
            float x = values[i];
            a += x * w[at];
            b += x * w[at + 1];
            c += x * w[at + 2];
            d += x * w[at + 3];
            e += x * w[at + 4];
            f += x * w[at + 5];
        }
        scratch[0] = a;
        scratch[1] = b;
        scratch[2] = c;
        scratch[3] = d;
        scratch[4] = e;
        scratch[5] = f;
    }

    /** Adds the multiples of a row that {@link #scratch} holds to the weights. */
    private void add(int row) {
        float[] w = weights;
        int[] columns = rows.column();
        float[] values = rows.value();
        float a = scratch[0];
        float b = scratch[1];
        float c = scratch[2];
        float d = scratch[3];
        float e = scratch[4];
        float f = scratch[5];
        int end = rows.start()[row + 1];
        for (int i = rows.start()[row]; i < end; i++) {
            int at = columns[i] * LANES;
            float x = values[i];
            w[at] += x * a;
            w[at + 1] += x * b;
            w[at + 2] += x * c;
            w[at + 3] += x * d;
            w[at + 4] += x * e;
            w[at + 5] += x * f;
        }
        for (int k = 0; k < LANES; k++) {
            w[rows.columns() * LANES + k] += scratch[k];
        }
    }

    /** Writes the margins of the rows that the lanes hold out, by row and output. */
    void writeHeldOut(float[][] heldOut) {
        for (int row = 0; row < rows.size(); row++) {
            boolean isScored = false;
            for (int k = 0; k < lanes.length; k++) {
                if (lanes[k].holdsOut(problem.foldOfRow()[row])) {
                    if (!isScored) {
                        margins(row);
                        isScored = true;
                    }
                    heldOut[row][lanes[k].output] = scratch[k];
                }
            }
        }
    }

    void publish(boolean wantsFolds, SvmSolutions solutions) {
        for (int k = 0; k < lanes.length; k++) {
            if (wantsFolds || lanes[k].fold == SvmProblem.NO_FOLD) {
                float[] own = new float[rows.columns() + 1];
                for (int column = 0; column < own.length; column++) {
                    own[column] = weights[column * LANES + k];
                }
                solutions.accept(lanes[k].fold, lanes[k].output, own);
            }
        }
    }
}
