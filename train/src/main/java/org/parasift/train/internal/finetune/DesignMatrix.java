package org.parasift.train.internal.finetune;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.parasift.train.internal.finetune.TrainingRow.Input;
import org.parasift.train.internal.fit.KeyNumbers;
import org.parasift.train.internal.fit.SparseRow;

/**
 * Maps paragraph features to the columns of a regression, and fitted weights back to features. Two reductions keep the matrix
 * small:
 *
 * <ul>
 *   <li>Words that occur in only one row share one column, whose value is their norm. Under L2 regularization their weights are
 *       proportional to their values, so the solution is the same.
 *   <li>A flag that is set in most rows is replaced by its complement.
 * </ul>
 */
final class DesignMatrix {
    /** The column of the base model's log-odds. One column per row follows, then the shared features. */
    static final int BASE = 0;

    private final List<TrainingRow> rows;
    private final double flag;
    private final KeyNumbers numbers = new KeyNumbers();
    private final int[][] features;
    private final long[] keys;
    private final boolean[] isFlag;
    private final int[] counts;
    /** By feature number; 0 for a word that occurs in only one row. */
    private final int[] column;

    private final int[] complemented;
    private int columns;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Weights(double bias, long[] keys, double[] values) {}

    /** Numbers the features. {@code flag} is the value of a flag, or 0 to ignore flags. */
    DesignMatrix(List<TrainingRow> rows, double flag) {
        this.rows = rows;
        this.flag = flag;
        this.features = rows.stream()
                .map(TrainingRow::input)
                .map(input -> Arrays.stream(input.keys(), 0, flag > 0 ? input.keys().length : input.values().length)
                        .mapToInt(numbers::number)
                        .toArray())
                .toArray(int[][]::new);
        this.keys = new long[numbers.size()];
        this.isFlag = new boolean[keys.length];
        this.counts = new int[keys.length];
        for (int r = 0; r < features.length; r++) {
            Input input = rows.get(r).input();
            for (int i = 0; i < features[r].length; i++) {
                keys[features[r][i]] = input.keys()[i];
                isFlag[features[r][i]] = i >= input.values().length;
                counts[features[r][i]]++;
            }
        }
        this.column = new int[keys.length];
        this.columns = 1 + rows.size();
        for (int feature = 0; feature < keys.length; feature++) {
            column[feature] = counts[feature] > 1 || isFlag[feature] ? columns++ : 0;
        }
        this.complemented =
                IntStream.range(0, keys.length).filter(this::isComplemented).toArray();
    }

    int columns() {
        return columns;
    }

    /** Returns the values of row {@code r} by column, given the base model's log-odds for it. */
    SparseRow row(int r, double logOdds) {
        SparseRow values = new SparseRow().put(BASE, logOdds).put(1 + r, uniqueNorm(r));
        boolean[] isSet = new boolean[complemented.length];
        for (int i = 0; i < features[r].length; i++) {
            int feature = features[r][i];
            if (isComplemented(feature)) {
                isSet[Arrays.binarySearch(complemented, feature)] = true;
            } else if (column[feature] > 0) {
                values.put(
                        column[feature],
                        isFlag[feature] ? flag : rows.get(r).input().values()[i]);
            }
        }
        for (int i = 0; i < complemented.length; i++) {
            if (!isSet[i]) {
                values.put(column[complemented[i]], flag);
            }
        }
        return values;
    }

    /** Converts the weights of the columns to the non-zero weights of the features. */
    Weights weights(double[] fitted) {
        double[] weights = new double[keys.length];
        for (int feature = 0; feature < keys.length; feature++) {
            weights[feature] = column[feature] == 0 ? 0 : fitted[column[feature]] * (isFlag[feature] ? flag : 1);
        }
        double bias = 0;
        for (int feature : complemented) {
            bias += weights[feature];
            weights[feature] = -weights[feature];
        }
        for (int r = 0; r < features.length; r++) {
            double norm = uniqueNorm(r);
            for (int i = 0; i < features[r].length && norm > 0; i++) {
                if (column[features[r][i]] == 0) {
                    weights[features[r][i]] =
                            fitted[1 + r] * rows.get(r).input().values()[i] / norm;
                }
            }
        }
        int[] kept = IntStream.range(0, keys.length)
                .filter(feature -> weights[feature] != 0)
                .toArray();
        return new Weights(
                bias,
                Arrays.stream(kept).mapToLong(feature -> keys[feature]).toArray(),
                Arrays.stream(kept).mapToDouble(feature -> weights[feature]).toArray());
    }

    private boolean isComplemented(int feature) {
        return isFlag[feature] && 2 * counts[feature] > rows.size();
    }

    private double uniqueNorm(int r) {
        float[] values = rows.get(r).input().values();
        double squares = 0;
        for (int i = 0; i < values.length; i++) {
            squares += column[features[r][i]] == 0 ? (double) values[i] * values[i] : 0;
        }
        return Math.sqrt(squares);
    }
}
