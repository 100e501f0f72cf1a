package org.parasift.classify.internal.math.weights;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.sparse.IdfTable;

/** Derives linear weights from others by compacting them, merging two labels into one column, or adding to a column. */
public final class WeightChanges {
    private WeightChanges() {}

    /** Creates the weights for two labels, keeping only their difference if the link function allows it. */
    public static LinearWeights ofTwo(Link link, double[] bias, long[] keys, double[] weights) {
        boolean difference =
                link == Link.SOFTMAX || (link == Link.ONE_VS_REST && isOpposite(bias) && isOpposite(weights));
        return difference
                ? LinearWeights.sorted(difference(link, bias), keys, difference(link, weights))
                : LinearWeights.sorted(bias, keys, weights);
    }

    private static boolean isOpposite(double[] pairs) {
        return IntStream.range(0, pairs.length / 2).allMatch(i -> pairs[2 * i] == -pairs[2 * i + 1]);
    }

    /** Converts pairs of scores to the log-odds of the second label under a link function. */
    private static double[] difference(Link link, double[] pairs) {
        double share = link == Link.SOFTMAX ? 1 : 0.5;
        double[] difference = new double[pairs.length / 2];
        Arrays.setAll(difference, i -> share * (pairs[2 * i + 1] - pairs[2 * i]));
        return difference;
    }

    /**
     * Keeps at most {@code maxRows} rows, those whose weights differ most between columns, and quantizes them to
     * {@value Quantization#COMPACT_BITS}-bit keys and 8-bit weights.
     */
    public static LinearWeights compact(LinearWeights weights, int maxRows) {
        double[] spreads = new double[weights.rows()];
        Arrays.setAll(spreads, row -> spread(weights, row));
        double least = maxRows <= 0 || maxRows >= spreads.length
                ? 0
                : Arrays.stream(spreads).sorted().toArray()[spreads.length - maxRows];
        List<Integer> kept = IntStream.range(0, weights.rows())
                .filter(row -> spreads[row] > 0 && spreads[row] >= least)
                .boxed()
                .sorted(Comparator.comparingDouble(row -> -spreads[row])) // stable, so earlier rows win ties
                .limit(maxRows)
                .sorted()
                .toList();
        return quantized(
                weights.biases(),
                kept.stream().mapToLong(weights::key).toArray(),
                (row, column) -> weights.weight(kept.get(row), column),
                scales(weights.rows(), weights.outputs(), weights::weight));
    }

    /** Gives weights by row and column, from several threads. */
    @FunctionalInterface
    public interface Table {
        float weight(int row, int column);
    }

    /**
     * Quantizes to {@value Quantization#COMPACT_BITS}-bit keys and 8-bit weights.
     *
     * @param keys the key of each row, in ascending unsigned order; of those that become equal, the first stays
     */
    public static LinearWeights quantized(double[] bias, long[] keys, Table weights) {
        return quantized(bias, keys, weights, scales(keys.length, bias.length, weights));
    }

    private static LinearWeights quantized(double[] bias, long[] keys, Table weights, List<Float> scales) {
        Quantization quantization = new Quantization(Quantization.COMPACT_BITS, scales);
        long mask = KeyTable.high(Quantization.COMPACT_BITS);
        int[] rows = IntStream.range(0, keys.length)
                .filter(row -> row == 0 || (keys[row] & mask) != (keys[row - 1] & mask))
                .toArray();
        byte[] levels = new byte[Math.multiplyExact(rows.length, bias.length)];
        IntStream.range(0, rows.length).parallel().forEach(i -> {
            for (int c = 0; c < bias.length; c++) {
                levels[i * bias.length + c] = (byte) quantization.toByte(weights.weight(rows[i], c), c);
            }
        });
        long[] shortKeys =
                Arrays.stream(rows).mapToLong(row -> keys[row] & mask).toArray();
        return LinearWeights.quantized(bias, shortKeys, levels, quantization);
    }

    /** Returns the step size that fits each column's largest weight into 8 bits. */
    private static List<Float> scales(int rows, int columns, Table weights) {
        List<Float> scales = new ArrayList<>();
        for (int c = 0; c < columns; c++) {
            float largest = 0;
            for (int row = 0; row < rows; row++) {
                largest = Math.max(largest, Math.abs(weights.weight(row, c)));
            }
            scales.add(largest / Byte.MAX_VALUE);
        }
        return scales;
    }

    /** Returns the largest difference that a row can cause between two scores. */
    private static double spread(LinearWeights weights, int row) {
        double least = weights.outputs() == 1 ? 0 : Double.POSITIVE_INFINITY;
        double most = weights.outputs() == 1 ? 0 : Double.NEGATIVE_INFINITY;
        for (int c = 0; c < weights.outputs(); c++) {
            least = Math.min(least, weights.weight(row, c));
            most = Math.max(most, weights.weight(row, c));
        }
        return most - least;
    }

    /** Keeps only the names of features that have weights. */
    public static SortedMap<Long, String> only(LinearWeights weights, SortedMap<Long, String> names) {
        SortedMap<Long, String> fewer = new TreeMap<>();
        long mask = KeyTable.high(weights.quantization().keyBits());
        names.forEach((key, name) -> {
            if (weights.has(key & mask)) {
                fewer.put(key & mask, name);
            }
        });
        return fewer;
    }

    /** Keeps only the idf of features that have weights. */
    public static Knowledge only(LinearWeights weights, Knowledge knowledge) {
        return knowledge.idf().map(idf -> knowledge.with(only(weights, idf))).orElse(knowledge);
    }

    /** Returns the idf of the features that have weights, in the same rows and quantized to 256 levels. */
    private static IdfTable only(LinearWeights weights, IdfTable idf) {
        long[] keys = new long[weights.rows()];
        Arrays.setAll(keys, weights::key);
        float[] found = new float[keys.length];
        float least = Float.POSITIVE_INFINITY;
        float most = 0;
        for (int i = 0; i < idf.size(); i++) {
            int row = weights.table().row(idf.key(i));
            if (row >= 0) {
                found[row] = idf.weight(i);
                least = Math.min(least, found[row]);
                most = Math.max(most, found[row]);
            }
        }
        least = Math.min(least, most);
        return IdfTable.compact(
                keys, found, new IdfTable.Steps(weights.quantization().keyBits(), least, (most - least) / 255));
    }
}
