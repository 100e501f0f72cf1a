package org.parasift.train.internal.solver;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A lossless form of a {@link FeatureMatrix} that is faster to solve. <em>Shared</em> columns, which occur in several
 * rows, are sorted by frequency so that the most used weights stay in the processor's cache. The other columns, at
 * least half of those in a text corpus, occur in one row each. Those with the same row and value always get the same
 * weight, so they form a <em>group</em>, stored as a value and a count.
 */
public final class SolverMatrix {
    /** A value is compared with this many of the row's latest groups before it starts a new one. */
    private static final int COMPARED = 8;

    /** Entries in shared columns of row {@code r}: {@code start[r]} to {@code start[r + 1]}. */
    final int[] start;

    final int[] column;
    final float[] value;

    /** The number of columns that are not unique to one row. */
    final int shared;

    /** Groups of row {@code r}: {@code groupStart[r]} to {@code groupStart[r + 1]}. */
    final int[] groupStart;

    final float[] groupValue;
    final int[] groupCount;

    /** The squared norm of each row, with a bias of 1. */
    final double[] squares;

    /** The squared norm of each row's unique columns. */
    final double[] ownSquares;

    /** The weight of each row; null if all weights are 1. */
    private final float @Nullable [] weight;

    /** Maps each {@link FeatureMatrix} column to its shared column, or the complement of its group. */
    private final int[] place;

    public SolverMatrix(FeatureMatrix rows) {
        int[] frequency = rows.frequency();
        int entries = Arrays.stream(frequency).filter(of -> of > 1).sum();
        shared = (int) Arrays.stream(frequency).filter(of -> of != 1).count();
        place = byFrequency(frequency);
        weight = rows.weight();
        start = new int[rows.size() + 1];
        column = new int[entries];
        value = new float[entries];
        groupStart = new int[rows.size() + 1];
        squares = new double[rows.size()];
        ownSquares = new double[rows.size()];
        float[] values = new float[rows.size()];
        int[] counts = new int[rows.size()];
        int size = 0;
        int groups = 0;
        for (int r = 0; r < rows.size(); r++) {
            int firstGroup = groups;
            double sharedSquares = 0;
            for (int i = rows.start()[r]; i < rows.start()[r + 1]; i++) {
                int at = place[rows.column()[i]];
                if (at < shared) {
                    column[size] = at;
                    value[size++] = rows.value()[i];
                    sharedSquares += (double) rows.value()[i] * rows.value()[i];
                    continue;
                }
                int group = groups - 1;
                int last = Math.max(firstGroup, groups - COMPARED);
                while (group >= last && values[group] != rows.value()[i]) {
                    group--;
                }
                if (group < last) {
                    group = groups++;
                    if (group == values.length) {
                        values = Arrays.copyOf(values, 2 * group);
                        counts = Arrays.copyOf(counts, 2 * group);
                    }
                    values[group] = rows.value()[i];
                }
                counts[group]++;
                place[rows.column()[i]] = ~group;
            }
            start[r + 1] = size;
            groupStart[r + 1] = groups;
            for (int g = firstGroup; g < groups; g++) {
                ownSquares[r] += (double) counts[g] * values[g] * values[g];
            }
            squares[r] = sharedSquares + ownSquares[r] + 1;
        }
        groupValue = values;
        groupCount = counts;
    }

    /**
     * Ranks the columns by frequency with a stable counting sort. Columns without rows, which occur in subsets, follow the shared
     * ones and keep a weight of 0. Columns unique to one row come last.
     */
    private static int[] byFrequency(int[] frequency) {
        int max = Arrays.stream(frequency).reduce(1, Math::max);
        int[] next = new int[max + 2];
        for (int of : frequency) {
            next[rank(of, max) + 1]++;
        }
        Arrays.parallelPrefix(next, Integer::sum);
        int[] place = new int[frequency.length];
        for (int c = 0; c < place.length; c++) {
            place[c] = next[rank(frequency[c], max)]++;
        }
        return place;
    }

    private static int rank(int frequency, int max) {
        return frequency > 1 ? max - frequency : max - 1 + frequency;
    }

    double weight(int row) {
        return weight == null ? 1 : weight[row];
    }

    /** The number of shared columns and groups. */
    int columns() {
        return Math.addExact(shared, groupStart[groupStart.length - 1]);
    }

    /** Returns the index of a {@link FeatureMatrix} column, counting shared columns, then groups, then the bias. */
    int column(int of) {
        return of == place.length ? columns() : place[of] >= 0 ? place[of] : shared + ~place[of];
    }

    /** Returns the dot product over a row's shared columns, with four accumulators to hide the latency of addition. */
    double dot(int row, double[] weights) {
        int i = start[row];
        int end = start[row + 1];
        double a = 0;
        double b = 0;
        double c = 0;
        double d = 0;
        for (; i + 3 < end; i += 4) {
            a += value[i] * weights[column[i]];
            b += value[i + 1] * weights[column[i + 1]];
            c += value[i + 2] * weights[column[i + 2]];
            d += value[i + 3] * weights[column[i + 3]];
        }
        for (; i < end; i++) {
            a += value[i] * weights[column[i]];
        }
        return (a + b) + (c + d);
    }

    /** Adds a multiple of a row to the weights of shared columns. */
    void add(int row, double factor, double[] weights) {
        int end = start[row + 1];
        for (int i = start[row]; i < end; i++) {
            weights[column[i]] += factor * value[i];
        }
    }
}
