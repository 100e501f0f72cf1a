package org.parasift.train.internal.solver;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.parasift.train.internal.fit.MatrixExtractor;

/**
 * The features and labels of all training rows, as a row-major sparse matrix. Row {@code r} has the entries from {@code
 * start[r]} to {@code start[r + 1]}. Columns are feature keys in unsigned order. Built by {@link MatrixExtractor} and
 * not modified afterwards.
 *
 * @param label the index of each row's label
 * @param group the first row of each row's article; an article's rows are consecutive
 * @param keys the key of each column
 * @param weight the weight of each row's loss, or null if all are equal
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record FeatureMatrix(
        List<String> labels,
        int[] label,
        int[] group,
        int[] start,
        int[] column,
        float[] value,
        long[] keys,
        float @Nullable [] weight) {
    /** The minimum number of rows in a parallel task. */
    private static final int PART = 256;

    /** The features of a row, the index of its label and the weight of its loss. */
    public record Row(int[] columns, float[] values, int label, float weight) {}

    /** Returns the keys of a row's features. */
    public LongStream keysOf(int row) {
        return Arrays.stream(column, start[row], start[row + 1]).mapToLong(own -> keys[own]);
    }

    /** Copies rows that are each an article of their own. The key of a column is its number. */
    public static FeatureMatrix of(List<String> labels, List<Row> rows, int columns) {
        int[] start = new int[rows.size() + 1];
        for (int r = 0; r < rows.size(); r++) {
            start[r + 1] = Math.addExact(start[r], rows.get(r).columns.length);
        }
        int[] column = new int[start[rows.size()]];
        float[] value = new float[column.length];
        float[] weight = new float[rows.size()];
        for (int r = 0; r < weight.length; r++) {
            Row row = rows.get(r);
            System.arraycopy(row.columns, 0, column, start[r], row.columns.length);
            System.arraycopy(row.values, 0, value, start[r], row.columns.length);
            weight[r] = row.weight;
        }
        int[] label = rows.stream().mapToInt(Row::label).toArray();
        int[] group = IntStream.range(0, rows.size()).toArray();
        long[] keys = IntStream.range(0, columns).asLongStream().toArray();
        boolean weighted = rows.stream().anyMatch(row -> row.weight != 1);
        return new FeatureMatrix(labels, label, group, start, column, value, keys, weighted ? weight : null);
    }

    public int size() {
        return label.length;
    }

    public int columns() {
        return keys.length;
    }

    public FeatureMatrix weighing(float[] weights) {
        return new FeatureMatrix(labels, label, group, start, column, value, keys, weights);
    }

    public FeatureMatrix with(float[] values) {
        return new FeatureMatrix(labels, label, group, start, column, values, keys, weight);
    }

    /** Returns the same features with other labels. */
    public FeatureMatrix labelled(List<String> otherLabels, int[] otherLabel) {
        return new FeatureMatrix(otherLabels, otherLabel, group, start, column, value, keys, weight);
    }

    /** Keeps at most {@code max} columns: those that occur in the most rows. Of equally frequent ones, all or none stay. */
    public FeatureMatrix mostFrequentColumns(int max) {
        if (columns() <= max) {
            return this;
        }
        int[] frequency = frequency();
        int[] sorted = frequency.clone();
        Arrays.sort(sorted);
        int tooRare = sorted[columns() - max - 1];
        int[] used = IntStream.range(0, columns())
                .filter(c -> frequency[c] > tooRare)
                .toArray();
        int[] place = new int[columns()];
        for (int c = 0; c < used.length; c++) {
            place[used[c]] = c;
        }
        int[] ownStart = new int[size() + 1];
        int[] ownColumn = new int[Arrays.stream(used).map(c -> frequency[c]).sum()];
        float[] ownValue = new float[ownColumn.length];
        int entries = 0;
        for (int r = 0; r < size(); r++) {
            for (int i = start[r]; i < start[r + 1]; i++) {
                if (frequency[column[i]] > tooRare) {
                    ownColumn[entries] = place[column[i]];
                    ownValue[entries++] = value[i];
                }
            }
            ownStart[r + 1] = entries;
        }
        long[] ownKeys = Arrays.stream(used).mapToLong(c -> keys[c]).toArray();
        return new FeatureMatrix(labels, label, group, ownStart, ownColumn, ownValue, ownKeys, weight);
    }

    /** Selects rows as if they had been extracted alone, with only their own labels and columns. */
    public FeatureMatrix part(int[] chosen, List<String> ownLabels) {
        FeatureMatrix rows = subset(chosen);
        int[] ownGroup = new int[chosen.length];
        for (int r = 0; r < chosen.length; r++) {
            rows.label[r] = ownLabels.indexOf(labels.get(rows.label[r]));
            ownGroup[r] = r > 0 && rows.group[r] == rows.group[r - 1] ? ownGroup[r - 1] : r;
        }
        int[] frequency = rows.frequency();
        int[] used = IntStream.range(0, columns()).filter(c -> frequency[c] > 0).toArray();
        int[] place = new int[columns()];
        for (int c = 0; c < used.length; c++) {
            place[used[c]] = c;
        }
        Arrays.setAll(rows.column, i -> place[rows.column[i]]);
        long[] ownKeys = Arrays.stream(used).mapToLong(c -> keys[c]).toArray();
        return new FeatureMatrix(
                ownLabels, rows.label, ownGroup, rows.start, rows.column, rows.value, ownKeys, rows.weight);
    }

    /** Selects rows and keeps all columns. */
    public FeatureMatrix subset(int[] chosen) {
        int[] someLabel = Arrays.stream(chosen).map(row -> label[row]).toArray();
        int[] someGroup = Arrays.stream(chosen).map(row -> group[row]).toArray();
        int[] someStart = new int[chosen.length + 1];
        float[] someWeight = weight == null ? null : new float[chosen.length];
        for (int i = 0; i < chosen.length; i++) {
            int row = chosen[i];
            someStart[i + 1] = someStart[i] + start[row + 1] - start[row];
            if (weight != null && someWeight != null) {
                someWeight[i] = weight[row];
            }
        }
        int[] someColumn = new int[someStart[chosen.length]];
        float[] someValue = new float[someColumn.length];
        for (int i = 0; i < chosen.length; i++) {
            int length = someStart[i + 1] - someStart[i];
            System.arraycopy(column, start[chosen[i]], someColumn, someStart[i], length);
            System.arraycopy(value, start[chosen[i]], someValue, someStart[i], length);
        }
        return new FeatureMatrix(labels, someLabel, someGroup, someStart, someColumn, someValue, keys, someWeight);
    }

    /** Returns the number of rows in which each column occurs. */
    public int[] frequency() {
        return histogram(column, columns());
    }

    /** Counts the rows of each label. */
    public int[] support() {
        return histogram(label, labels.size());
    }

    private static int[] histogram(int[] values, int bins) {
        int[] counts = new int[bins];
        for (int value : values) {
            counts[value]++;
        }
        return counts;
    }

    /** Returns label weights that are inversely proportional to frequency and average 1 over the rows. */
    double[] balance() {
        // Single precision, for compatibility with stored models.
        return Arrays.stream(support())
                .mapToDouble(rows -> (float) size() / (labels.size() * Math.max(1, rows)))
                .toArray();
    }

    /** Splits rows at article boundaries (see {@link #group}) for parallel work. Returns each part's start, then the end. */
    public static int[] parts(int[] group) {
        int[] bounds = new int[group.length / PART + 2];
        int count = 1;
        for (int r = 1; r < group.length; r++) {
            if (group[r] == r && r - bounds[count - 1] >= PART) {
                bounds[count++] = r;
            }
        }
        bounds[count++] = group.length;
        return Arrays.copyOf(bounds, count);
    }
}
