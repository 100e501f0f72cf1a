package org.parasift.train.internal.solver;

/** Gradient descent for any number of labels. Most of the time goes into waiting for weights from memory, so they are floats. */
public final class MultinomialDescent implements Descent {
    /** The number of floats in a cache line. */
    private static final int CACHE_LINE = 16;

    /**
     * Up to this many labels are updated one at a time, because loops over them are too short to pay off. This trains 14% faster
     * with 4 labels, but would be 14% slower with 20. The weights are the same.
     */
    private static final int FEW = 8;

    private final SolverMatrix rows;
    private final int bias;
    private final int labels;
    private final int stride;

    /** Each column's weights, followed by their sums of squared gradients. */
    private final float[] state;

    private final float[] gradient;
    private float[] squares = new float[256];
    private float[] steps = new float[256];
    private final float rate;
    private final float epsilon;

    /** A lower value would allow infinite steps when squares underflow in single precision. */
    private static final double SMALLEST_EPSILON = 1e-20;

    /** Prevents the compiler from eliminating {@link #read}. */
    private int unusedBits;

    MultinomialDescent(double rate, double epsilon, SolverMatrix rows, int labels) {
        this.rows = rows;
        this.bias = rows.columns();
        this.labels = labels;
        this.stride = 2 * labels;
        this.state = new float[Math.multiplyExact(stride, bias + 1)];
        this.gradient = new float[labels];
        this.rate = (float) rate;
        this.epsilon = (float) Math.max(SMALLEST_EPSILON, epsilon);
    }

    @Override
    public Weights weights() {
        float[] all = state;
        int width = stride;
        return (column, label) -> all[width * column + label];
    }

    @Override
    public void step(int row, int truth) {
        read(row);
        if (labels <= FEW) {
            stepByLabel(row, truth);
        } else {
            stepByColumn(row, truth);
        }
    }

    private void stepByLabel(int row, int truth) {
        for (int l = 0; l < labels; l++) {
            gradient[l] = score(row, l);
        }
        toGradient(truth, rows.weight(row));
        for (int l = 0; l < labels; l++) {
            update(row, l);
        }
    }

    private void stepByColumn(int row, int truth) {
        score(row);
        toGradient(truth, rows.weight(row));
        int from = rows.start[row];
        int end = rows.start[row + 1];
        int firstGroup = rows.groupStart[row];
        int lastGroup = rows.groupStart[row + 1];
        int size = Math.multiplyExact(labels, end - from + lastGroup - firstGroup + 1);
        if (size > squares.length) {
            squares = new float[2 * size];
            steps = new float[2 * size];
        }
        int into = 0;
        for (int i = from; i < end; i++) {
            into = gather(rows.column[i], rows.value[i], into);
        }
        for (int g = firstGroup; g < lastGroup; g++) {
            into = gather(rows.shared + g, rows.groupValue[g], into);
        }
        gather(bias, 1, into);
        adapt(size);
        into = 0;
        for (int i = from; i < end; i++) {
            into = put(rows.column[i], into);
        }
        for (int g = firstGroup; g < lastGroup; g++) {
            into = put(rows.shared + g, into);
        }
        put(bias, into);
    }

    /**
     * Reads the weights and sums of a row's columns into the processor's cache. Most come from memory, and a loop that does
     * nothing else waits for many of them at once.
     */
    private void read(int row) {
        int bits = 0;
        for (int line = 0; line < stride - 1 + CACHE_LINE; line += CACHE_LINE) {
            int offset = Math.min(line, stride - 1); // columns are not aligned to cache lines
            for (int i = rows.start[row], end = rows.start[row + 1]; i < end; i++) {
                bits |= Float.floatToRawIntBits(state[stride * rows.column[i] + offset]);
            }
        }
        unusedBits = bits;
    }

    private void score(int row) {
        System.arraycopy(state, stride * bias, gradient, 0, labels);
        int i = rows.start[row];
        int end = rows.start[row + 1];
        for (; i + 3 < end; i += 4) {
            addFour(i, gradient);
        }
        for (; i < end; i++) {
            add(rows.column[i], rows.value[i], gradient);
        }
        for (int g = rows.groupStart[row]; g < rows.groupStart[row + 1]; g++) {
            add(rows.shared + g, rows.groupCount[g] * rows.groupValue[g], gradient);
        }
    }

    /** One label's score, summed in the same order as by {@link #score(int)}. */
    private float score(int row, int label) {
        int[] column = rows.column;
        float[] value = rows.value;
        float score = state[stride * bias + label];
        int i = rows.start[row];
        int end = rows.start[row + 1];
        for (; i + 3 < end; i += 4) {
            score += (weight(column[i], label) * value[i] + weight(column[i + 1], label) * value[i + 1])
                    + (weight(column[i + 2], label) * value[i + 2] + weight(column[i + 3], label) * value[i + 3]);
        }
        for (; i < end; i++) {
            score += weight(column[i], label) * value[i];
        }
        for (int g = rows.groupStart[row]; g < rows.groupStart[row + 1]; g++) {
            score += weight(rows.shared + g, label) * (rows.groupCount[g] * rows.groupValue[g]);
        }
        return score;
    }

    private float weight(int column, int label) {
        return state[stride * column + label];
    }

    private void update(int row, int label) {
        float slope = gradient[label];
        for (int i = rows.start[row], end = rows.start[row + 1]; i < end; i++) {
            move(stride * rows.column[i] + label, slope * rows.value[i]);
        }
        for (int g = rows.groupStart[row]; g < rows.groupStart[row + 1]; g++) {
            move(stride * (rows.shared + g) + label, slope * rows.groupValue[g]);
        }
        move(stride * bias + label, slope);
    }

    private void move(int at, float slope) {
        float sum = state[at + labels] + slope * slope;
        state[at + labels] = sum;
        state[at] += slope * rate / (epsilon + (float) Math.sqrt(sum));
    }

    /** Adds four entries at once, so that each score is read and written only once for them. */
    private void addFour(int entry, float[] scores) {
        int a = stride * rows.column[entry];
        int b = stride * rows.column[entry + 1];
        int c = stride * rows.column[entry + 2];
        int d = stride * rows.column[entry + 3];
        float ofA = rows.value[entry];
        float ofB = rows.value[entry + 1];
        float ofC = rows.value[entry + 2];
        float ofD = rows.value[entry + 3];
        for (int l = 0; l < scores.length; l++) {
            scores[l] += (state[a + l] * ofA + state[b + l] * ofB) + (state[c + l] * ofC + state[d + l] * ofD);
        }
    }

    private void add(int column, float value, float[] scores) {
        int at = stride * column;
        for (int l = 0; l < scores.length; l++) {
            scores[l] += state[at + l] * value;
        }
    }

    /** Converts the scores to the gradient of the log-likelihood with respect to them. */
    private void toGradient(int truth, double weight) {
        float max = gradient[0];
        for (float score : gradient) {
            max = Math.max(max, score);
        }
        double sum = 0;
        for (int l = 0; l < labels; l++) {
            gradient[l] = exp(gradient[l] - max);
            sum += gradient[l];
        }
        for (int l = 0; l < labels; l++) {
            gradient[l] = (float) (((l == truth ? 1 : 0) - gradient[l] / sum) * weight);
        }
    }

    /**
     * Returns {@code (float) StrictMath.exp(x)}, which the JVM does not replace with an intrinsic. Both methods are within one ulp of the exact
     * result, so the intrinsic gives the same float unless it is next to a rounding boundary.
     */
    public static float exp(float x) {
        double fast = Math.exp(x);
        float low = (float) (fast * (1 - 1e-14));
        return low == (float) (fast * (1 + 1e-14)) ? low : (float) StrictMath.exp(x);
    }

    private int gather(int column, float value, int into) {
        System.arraycopy(state, stride * column + labels, squares, into, labels);
        for (int l = 0; l < labels; l++) {
            steps[into + l] = gradient[l] * value;
        }
        return into + labels;
    }

    /** Converts gradients to steps and updates the sums of squares. */
    private void adapt(int size) {
        float[] sums = squares;
        float[] values = steps;
        float numerator = rate;
        float summand = epsilon;
        for (int i = 0; i < size; i++) {
            float slope = values[i];
            float sum = sums[i] + slope * slope;
            sums[i] = sum;
            values[i] = slope * numerator / (summand + (float) Math.sqrt(sum));
        }
    }

    private int put(int column, int from) {
        int at = stride * column;
        for (int l = 0; l < labels; l++) {
            state[at + l] += steps[from + l];
        }
        System.arraycopy(squares, from, state, at + labels, labels);
        return from + labels;
    }
}
