package org.parasift.train.fit;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A lossless form of a {@link FeatureMatrix} that is faster to solve. <em>Shared</em> columns, which occur in several
 * rows, are sorted by frequency so that the most used weights stay in the processor's cache. The other columns, at
 * least half of those in a text corpus, occur in one row each. Those with the same row and value always get the same
 * weight, so they form a <em>group</em>, stored as a value and a count.
 */
final class SolverMatrix {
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

    /** The weight of each row; null if all weights are 1. */
    private final float @Nullable [] weight;

    /** Maps each {@link FeatureMatrix} column to its shared column, or the complement of its group. */
    private final int[] place;

    SolverMatrix(FeatureMatrix rows) {
        int[] frequency = rows.frequency();
        int columns = 0;
        int entries = 0;
        for (int of : frequency) {
            columns += of != 1 ? 1 : 0;
            entries += of > 1 ? of : 0;
        }
        shared = columns;
        place = byFrequency(frequency);
        weight = rows.weight;
        start = new int[rows.size() + 1];
        column = new int[entries];
        value = new float[entries];
        groupStart = new int[rows.size() + 1];
        float[] values = new float[rows.size()];
        int[] counts = new int[rows.size()];
        int size = 0;
        int groups = 0;
        for (int r = 0; r < rows.size(); r++) {
            int firstGroup = groups;
            for (int i = rows.start[r]; i < rows.start[r + 1]; i++) {
                int at = place[rows.column[i]];
                if (at < shared) {
                    column[size] = at;
                    value[size++] = rows.value[i];
                    continue;
                }
                int group = groups - 1;
                int last = Math.max(firstGroup, groups - COMPARED);
                while (group >= last && values[group] != rows.value[i]) {
                    group--;
                }
                if (group < last) {
                    group = groups++;
                    if (group == values.length) {
                        values = Arrays.copyOf(values, 2 * group);
                        counts = Arrays.copyOf(counts, 2 * group);
                    }
                    values[group] = rows.value[i];
                }
                counts[group]++;
                place[rows.column[i]] = ~group;
            }
            start[r + 1] = size;
            groupStart[r + 1] = groups;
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
        for (int i = 1; i < next.length; i++) {
            next[i] += next[i - 1];
        }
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

    /** The number of groups of all rows. */
    int groups() {
        return groupStart[groupStart.length - 1];
    }

    /** The number of shared columns and groups. */
    int columns() {
        return Math.addExact(shared, groups());
    }

    /** Returns the index of a {@link FeatureMatrix} column, counting shared columns first and then groups. */
    int column(int of) {
        return place[of] >= 0 ? place[of] : shared + ~place[of];
    }

    /** Looks up the weight of a {@link FeatureMatrix} column among those of the shared columns and groups. */
    double weight(int of, double[] sharedWeights, double[] groupWeights) {
        int at = place[of];
        return at >= 0 ? sharedWeights[at] : groupWeights[~at];
    }

    /** Returns the squared norm of a row's unique columns. */
    double ownSquares(int row) {
        double squares = 0;
        for (int g = groupStart[row]; g < groupStart[row + 1]; g++) {
            squares += (double) groupCount[g] * groupValue[g] * groupValue[g];
        }
        return squares;
    }

    /** Returns the squared norm of a row's shared columns. */
    double sharedSquares(int row) {
        double squares = 0;
        for (int i = start[row]; i < start[row + 1]; i++) {
            squares += (double) value[i] * value[i];
        }
        return squares;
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
