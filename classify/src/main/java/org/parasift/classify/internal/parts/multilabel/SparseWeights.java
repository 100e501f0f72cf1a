package org.parasift.classify.internal.parts.multilabel;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import java.util.stream.IntStream;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.parts.words.KeyWeights;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.sparse.FeatureBuffer;

/**
 * The linear models of all labels. Most features matter to few labels, so each feature lists only its own weights, and
 * scoring a text takes time in proportion to those. Immutable and thread-safe.
 */
public final class SparseWeights implements KeyWeights {
    /** The most labels that a model can have, because their numbers are stored in 16 bits. */
    public static final int MAX_LABELS = Character.MAX_VALUE;

    private final double[] biases;
    private final float[] scales;
    private final long[] keys;
    private final KeyTable table;

    /** The weights of feature {@code f} are those from {@code start[f]} to {@code start[f + 1]}. */
    private final int[] start;

    private final char[] labels;
    private final byte[] levels;

    private SparseWeights(double[] biases, float[] scales, long[] keys, int[] start, char[] labels, byte[] levels) {
        this.biases = biases;
        this.scales = scales;
        this.keys = keys;
        this.start = start;
        this.labels = labels;
        this.levels = levels;
        requireValid();
        this.table = KeyTable.of(keys);
    }

    /** Combines the models of all labels, whose features are numbered like these keys in ascending unsigned order. */
    public static SparseWeights of(long[] featureKeys, List<LabelWeights> perLabel) {
        int[] counts = new int[featureKeys.length];
        for (LabelWeights own : perLabel) {
            for (int feature : own.features) {
                counts[feature]++;
            }
        }
        int[] used =
                IntStream.range(0, counts.length).filter(f -> counts[f] > 0).toArray();
        long[] keys = new long[used.length];
        int[] start = new int[used.length + 1];
        int[] next = new int[featureKeys.length];
        for (int row = 0; row < used.length; row++) {
            keys[row] = featureKeys[used[row]];
            next[used[row]] = start[row];
            start[row + 1] = Math.addExact(start[row], counts[used[row]]);
        }
        double[] biases = new double[perLabel.size()];
        float[] scales = new float[perLabel.size()];
        char[] labels = new char[start[used.length]];
        byte[] levels = new byte[labels.length];
        for (int label = 0; label < perLabel.size(); label++) {
            LabelWeights own = perLabel.get(label);
            biases[label] = own.bias;
            scales[label] = own.scale;
            for (int i = 0; i < own.features.length; i++) {
                int at = next[own.features[i]]++;
                labels[at] = (char) label;
                levels[at] = own.levels[i];
            }
        }
        return new SparseWeights(biases, scales, keys, start, labels, levels);
    }

    /** Returns the number of labels. */
    public int labels() {
        return biases.length;
    }

    /** Returns the number of weights. */
    public int size() {
        return levels.length;
    }

    /** Returns each label's score: its bias plus the sum of value times weight, in feature order. */
    public double[] scores(FeatureBuffer features) {
        double[] scores = new double[biases.length];
        score(features, scores);
        return scores;
    }

    /** Writes the {@link #scores} into an array. */
    public void score(FeatureBuffer features, double[] scores) {
        writeBiases(scores);
        features.find(table);
        for (int i = 0; i < features.size(); i++) {
            add(features.row(i) - 1, features.value(i), scores);
        }
    }

    /** Writes the scores of a text without features. */
    public void writeBiases(double[] scores) {
        System.arraycopy(biases, 0, scores, 0, biases.length);
    }

    /** Returns the row of a feature, or -1. */
    public int row(long key) {
        return table.row(key);
    }

    /** Adds a multiple of a feature's weights to the scores. Row -1 has none. */
    public void add(int row, double value, double[] scores) {
        if (row >= 0) {
            for (int at = start[row]; at < start[row + 1]; at++) {
                scores[labels[at]] += value * weight(at);
            }
        }
    }

    /** Returns whether scores are those of a text without any known feature. */
    boolean areBiases(double[] scores) {
        return Arrays.equals(scores, biases);
    }

    double bias(int label) {
        return biases[label];
    }

    @Override
    public boolean has(long key) {
        return table.row(key) >= 0;
    }

    @Override
    public LongToDoubleFunction of(int label) {
        return key -> weightOf(key, label);
    }

    private double weightOf(long key, int label) {
        int row = table.row(key);
        int at = row < 0 ? -1 : Arrays.binarySearch(labels, start[row], start[row + 1], (char) label);
        return at < 0 ? 0 : weight(at);
    }

    private double weight(int at) {
        return (double) scales[labels[at]] * levels[at];
    }

    /** Writes what {@link #read} reads. */
    public void write(ModelWriter to) throws IOException {
        to.writeInt(biases.length);
        to.writeEach(biases.length, label -> to.writeDouble(biases[label]));
        to.writeEach(scales.length, label -> to.writeFloat(scales[label]));
        to.writeInt(keys.length);
        to.writeEach(keys.length, row -> to.writeLong(keys[row]));
        to.writeEach(keys.length, row -> to.writeVarint(start[row + 1] - start[row]));
        ByteBuffer labelBytes = ByteBuffer.allocate(Math.multiplyExact(Character.BYTES, labels.length));
        labelBytes.asCharBuffer().put(labels);
        to.write(labelBytes.array());
        to.write(levels);
    }

    /** Reads and validates the weights. */
    public static SparseWeights read(ModelReader from) {
        double[] biases = from.readDoubles(from.readCount(12, "labels"), "biases");
        float[] scales = from.readFloats(biases.length, "scales");
        long[] keys = from.readLongs(from.readCount(9, "features"), "keys");
        long[] counts = from.readVarints(keys.length, "number of weights");
        int[] start = new int[keys.length + 1];
        for (int row = 0; row < keys.length; row++) {
            if (counts[row] > biases.length || start[row] + counts[row] > Integer.MAX_VALUE) {
                throw new ModelFormatException(
                        "feature " + row + " has " + counts[row] + " weights for " + biases.length + " labels");
            }
            start[row + 1] = start[row] + (int) counts[row];
        }
        int size = start[keys.length];
        ByteBuffer labelBytes = ByteBuffer.wrap(from.readBytes((long) Character.BYTES * size, "labels of weights"));
        char[] labels = new char[size];
        labelBytes.asCharBuffer().get(labels);
        return new SparseWeights(biases, scales, keys, start, labels, from.readBytes(size, "weights"));
    }

    /** Returns the number of labels of the weights that a reader is about to read. */
    public static int peekLabels(ModelReader from) {
        return from.peekInt("labels");
    }

    /** Skips valid weights. */
    public static void skip(ModelReader from) {
        from.skip(from.readInt("labels") * (Double.BYTES + Float.BYTES));
        int features = from.readInt("features");
        from.skip(features * Long.BYTES);
        int size = 0;
        for (long count : from.readVarints(features, "number of weights")) {
            size += (int) count;
        }
        from.skip(size * (Character.BYTES + Byte.BYTES));
    }

    private void requireValid() {
        if (biases.length > MAX_LABELS) {
            throw new IllegalArgumentException(biases.length + " labels (expected at most " + MAX_LABELS + ")");
        }
        for (int label = 0; label < biases.length; label++) {
            if (!Double.isFinite(biases[label]) || !Float.isFinite(scales[label])) {
                throw new IllegalArgumentException("label " + label + " has bias " + biases[label] + " and scale "
                        + scales[label] + " (expected finite numbers)");
            }
        }
        for (int row = 0; row < keys.length; row++) {
            if (row > 0 && Long.compareUnsigned(keys[row - 1], keys[row]) >= 0) {
                throw new IllegalArgumentException("the key of feature " + row + " is not in ascending order");
            }
            int previous = -1;
            for (int at = start[row]; at < start[row + 1]; at++) {
                if (labels[at] <= previous || labels[at] >= biases.length) {
                    throw new IllegalArgumentException("feature " + row + " has a weight for label " + (int) labels[at]
                            + " (expected ascending numbers below " + biases.length + ")");
                }
                previous = labels[at];
            }
        }
    }
}
