package org.parasift.classify.internal.parts.topic;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.WeightSections;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.vectors.Subwords;
import org.parasift.features.internal.vectors.VectorTable;

/**
 * A linear model over pretrained vectors, folded into one weight per subword so that prediction needs no vector table.
 * Immutable and thread-safe.
 *
 * <p>An article's log-odds are the sum of {@code sqrt(count) * weight} over its subwords, divided by its {@link Subwords#norm}.
 */
public final class FoldedSubwords {
    private static final int KEY_BITS = 40;

    /** The key of each subword and the length of its vector. */
    private final IdfTable lengths;

    private final Subwords vocabulary;
    private final float step;
    private final byte[] levels;

    private FoldedSubwords(IdfTable lengths, boolean splitsWords, float step, byte[] levels) {
        if (!Float.isFinite(step * Byte.MAX_VALUE * Byte.MAX_VALUE)) {
            throw new IllegalArgumentException("subword weight step " + step + " (expected a finite number)");
        }
        this.lengths = lengths;
        this.vocabulary = new Subwords(lengths.table(), splitsWords);
        this.step = step;
        this.levels = levels;
    }

    /** Quantizes the length and the weight of each row of a table to one byte each. */
    public static FoldedSubwords of(VectorTable table, float[] lengths, float[] weights) {
        long[] keys = new long[table.size()];
        Arrays.setAll(keys, row -> table.key(row) & KeyTable.high(KEY_BITS));
        float maxLength = Float.MIN_NORMAL;
        float maxWeight = Float.MIN_NORMAL;
        for (int row = 0; row < keys.length; row++) {
            maxLength = Math.max(maxLength, lengths[row]);
            maxWeight = Math.max(maxWeight, Math.abs(weights[row]));
        }
        long[] sortedKeys = new long[keys.length];
        float[] sortedLengths = new float[keys.length];
        byte[] levels = new byte[keys.length];
        int size = 0;
        for (int row : KeyTable.order(keys)) {
            // Of two subwords whose shortened keys collide, the earlier one is more frequent.
            if (size == 0 || sortedKeys[size - 1] != keys[row]) {
                sortedKeys[size] = keys[row];
                sortedLengths[size] = lengths[row];
                // Most weights are small, so the levels are spaced quadratically.
                double level = Math.rint(Byte.MAX_VALUE * Math.sqrt(Math.abs(weights[row]) / maxWeight));
                levels[size++] = (byte) Math.copySign(level, weights[row]);
            }
        }
        return new FoldedSubwords(
                IdfTable.compact(
                        Arrays.copyOf(sortedKeys, size),
                        Arrays.copyOf(sortedLengths, size),
                        new IdfTable.Steps(KEY_BITS, 0, maxLength / 255)),
                table.subwords().splitsWords(),
                maxWeight / Byte.MAX_VALUE / Byte.MAX_VALUE,
                Arrays.copyOf(levels, size));
    }

    Subwords vocabulary() {
        return vocabulary;
    }

    /** Returns the log-odds for the counts of an article's subwords. */
    double logit(FeatureBuffer counts) {
        double sum = 0;
        for (int i = 0; i < counts.size(); i++) {
            sum += term(counts, i);
        }
        return sum / norm(counts);
    }

    /** Adds a multiple of each subword's part of the log-odds to a map, by row. */
    void contributions(FeatureBuffer counts, double factor, Map<Long, Double> into) {
        double norm = norm(counts);
        for (int i = 0; i < counts.size(); i++) {
            into.put(counts.key(i), factor * term(counts, i) / norm);
        }
    }

    /** Weighs the counts by the lengths of the vectors, which are short for common words. */
    TopicTerms terms(FeatureBuffer counts) {
        long[] keys = new long[counts.size()];
        double[] weights = new double[keys.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = lengths.key((int) counts.key(i));
            weights[i] = Math.sqrt(counts.value(i)) * lengths.weight((int) counts.key(i));
        }
        return TopicTerms.of(keys, weights);
    }

    private double term(FeatureBuffer counts, int i) {
        int level = levels[(int) counts.key(i)];
        return Math.sqrt(counts.value(i)) * step * level * Math.abs(level);
    }

    private double norm(FeatureBuffer counts) {
        double squares = 0;
        for (int i = 0; i < counts.size(); i++) {
            double length = lengths.weight((int) counts.key(i));
            squares += counts.value(i) * length * length;
        }
        return Subwords.norm(squares);
    }

    void write(ModelWriter to) throws IOException {
        WeightSections.writeIdf(lengths, to);
        to.writeBoolean(vocabulary.splitsWords());
        to.writeFloat(step);
        to.write(levels);
    }

    static void skip(ModelReader from) {
        int subwords = WeightSections.skipIdf(from);
        from.skip(Byte.BYTES + Float.BYTES + subwords);
    }

    static FoldedSubwords read(ModelReader from) {
        IdfTable lengths = WeightSections.readIdf(from);
        return new FoldedSubwords(
                lengths,
                from.readChoice(2, "subword splitting") == 1,
                from.readFloats(1, "subword weight step")[0],
                from.readBytes(lengths.size(), "subword weights"));
    }
}
