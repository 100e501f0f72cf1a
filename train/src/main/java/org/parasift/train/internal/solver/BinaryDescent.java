package org.parasift.train.internal.solver;

/** Gradient descent for two labels, whose weights are opposite: only those of the second are kept. */
final class BinaryDescent implements Descent {
    private final SolverMatrix rows;
    private final int bias;

    /** Each column's weight, followed by its sum of squared gradients. */
    private final double[] state;

    private double[] squares = new double[256];
    private double[] steps = new double[256];
    private final double rate;
    private final double epsilon;

    BinaryDescent(double rate, double epsilon, SolverMatrix rows) {
        this.rows = rows;
        this.bias = rows.columns();
        this.state = new double[Math.multiplyExact(2, bias + 1)];
        this.rate = rate;
        this.epsilon = epsilon;
    }

    @Override
    public Weights weights() {
        double[] pairs = state;
        return (column, label) -> label == 0 ? -pairs[2 * column] : pairs[2 * column];
    }

    @Override
    public void step(int row, int truth) {
        int from = rows.start[row];
        int entries = rows.start[row + 1] - from;
        int size = entries + rows.groupStart[row + 1] - rows.groupStart[row] + 1;
        if (size > squares.length) {
            squares = new double[2 * size];
            steps = new double[2 * size];
        }
        double score = gather(from, entries) + gatherGroups(row, entries);
        // the gradient of the log-likelihood with respect to the second label's score, from softmax(-score, score)
        double gradient = truth == 1 ? 1 / (1 + StrictMath.exp(2 * score)) : -1 / (1 + StrictMath.exp(-2 * score));
        gradient *= rows.weight(row);
        for (int i = 0; i < size; i++) {
            steps[i] *= gradient;
        }
        adapt(size);
        for (int i = 0; i < entries; i++) {
            put(rows.column[from + i], i);
        }
        int group = rows.shared + rows.groupStart[row];
        for (int i = entries; i < size - 1; i++) {
            put(group++, i);
        }
        put(bias, size - 1);
    }

    /** Uses two accumulators to hide the latency of addition. */
    private double gather(int from, int entries) {
        double even = 0;
        double odd = 0;
        int i = 0;
        for (; i + 1 < entries; i += 2) {
            even += gather(rows.column[from + i], rows.value[from + i], i);
            odd += gather(rows.column[from + i + 1], rows.value[from + i + 1], i + 1);
        }
        if (i < entries) {
            even += gather(rows.column[from + i], rows.value[from + i], i);
        }
        return even + odd;
    }

    private double gatherGroups(int row, int entries) {
        double score = state[2 * bias];
        int into = entries;
        for (int g = rows.groupStart[row]; g < rows.groupStart[row + 1]; g++) {
            int at = 2 * (rows.shared + g);
            steps[into] = rows.groupValue[g];
            squares[into] = state[at + 1];
            score += rows.groupCount[g] * state[at] * steps[into];
            into++;
        }
        gather(bias, 1, into);
        return score;
    }

    /** Gathers a column's weight and sum of squares, and returns its contribution to the score. */
    private double gather(int column, double value, int into) {
        steps[into] = value;
        squares[into] = state[2 * column + 1];
        return state[2 * column] * value;
    }

    /** Converts gradients to steps and updates the sums of squares. Its square roots and divisions are most of the work. */
    private void adapt(int size) {
        double[] sums = squares;
        double[] values = steps;
        double numerator = rate;
        double summand = epsilon;
        for (int i = 0; i < size; i++) {
            double slope = values[i];
            double sum = sums[i] + slope * slope;
            sums[i] = sum;
            values[i] = slope * numerator / (summand + Math.sqrt(sum));
        }
    }

    private void put(int column, int from) {
        state[2 * column] += steps[from];
        state[2 * column + 1] = squares[from];
    }
}
