package org.parasift.classify.internal.format;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.math.weights.Quantization;
import org.parasift.features.internal.sparse.IdfTable;

/** Reads and writes the {@code LINR}, {@code TEXT} and {@code IDFS} sections, which hold keys and weights. */
public final class WeightSections {
    /** Replaces the number of key bits when the keys are those of the idf section. */
    private static final int KEYS_OF_IDF = 0;

    /** Added to the number of key bits when the weights are compressed. */
    private static final int PACKED = 1;

    private WeightSections() {}

    /** Writes weights. If {@code packed} is true, 8-bit weights are compressed. */
    public static void writeWeights(LinearWeights weights, Optional<IdfTable> idf, boolean packed, ModelWriter to)
            throws IOException {
        double[] bias = weights.biases();
        to.writeInt(bias.length);
        to.writeEach(bias.length, c -> to.writeDouble(bias[c]));
        Quantization quantization = weights.quantization();
        boolean compact = !quantization.equals(Quantization.NONE);
        boolean shared = compact && idf.isPresent() && weights.hasKeysOf(idf.get());
        to.writeByte((shared ? KEYS_OF_IDF : quantization.keyBits()) + (compact && packed ? PACKED : 0));
        for (float scale : quantization.scales()) {
            to.writeFloat(scale);
        }
        to.writeInt(weights.rows());
        if (!shared) {
            writeKeys(weights.rows(), weights::key, quantization.keyBits(), to);
        }
        if (!compact) {
            for (int row = 0; row < weights.rows(); row++) {
                for (int c = 0; c < weights.outputs(); c++) {
                    to.writeFloat(weights.weight(row, c));
                }
            }
        } else if (packed) {
            to.writeBlock(PackedWeights.pack(weights.levels(), weights.outputs()));
        } else {
            to.write(weights.levels());
        }
    }

    public static LinearWeights readWeights(ModelReader from, Optional<IdfTable> idf) {
        double[] bias = from.readDoubles(from.readCount(8, "columns"), "bias");
        int written = from.readByte("key bits");
        if (written == Long.SIZE) {
            int rows = from.readCount(8, "features");
            long[] keys = readKeys(rows, written, from);
            return LinearWeights.of(
                    bias, keys, from.readFloats((long) rows * bias.length, "weights"), Quantization.NONE);
        }
        boolean packed = (written & PACKED) != 0;
        int keyBits = packed ? written - PACKED : written;
        float[] scales = from.readFloats(bias.length, "scales");
        List<Float> scaleList =
                IntStream.range(0, scales.length).mapToObj(c -> scales[c]).toList();
        boolean shared = keyBits == KEYS_OF_IDF;
        if (shared && idf.isEmpty()) {
            throw new ModelFormatException("the keys of the weights are those of idf weights, which are missing");
        }
        int bits = shared ? idf.get().steps().keyBits() : keyBits;
        Quantization quantization = new Quantization(bits, scaleList);
        // Compressed weights with shared keys can take under a byte per feature, so the idf validates their count.
        int rows = shared ? from.readInt("features") : from.readCount(packed ? 1 : bias.length, "features");
        if (shared && rows != idf.get().size()) {
            throw new ModelFormatException(
                    rows + " features with the keys of " + idf.get().size() + " idf weights");
        }
        long[] keys =
                shared ? IntStream.range(0, rows).mapToLong(idf.get()::key).toArray() : readKeys(rows, keyBits, from);
        long count = (long) rows * bias.length;
        byte[] bytes = packed
                ? PackedWeights.unpack(from.readBlock("packed weights"), count, bias.length)
                : from.readBytes(count, "weights");
        return LinearWeights.quantized(bias, keys, bytes, quantization);
    }

    /** Skips valid weights that do not share the keys of an idf. */
    public static void skipWeights(ModelReader from) {
        int columns = from.readInt("columns");
        from.skip(Double.BYTES * columns);
        int written = from.readByte("key bits");
        if (written == Long.SIZE) {
            from.skip(from.readInt("features") * (Long.BYTES + Float.BYTES * columns));
            return;
        }
        from.skip(Float.BYTES * columns);
        int rows = from.readInt("features");
        from.skipVarints(rows);
        from.skip((written & PACKED) != 0 ? from.readInt("packed weights") : rows * columns);
    }

    public static void writeIdf(IdfTable idf, ModelWriter to) throws IOException {
        IdfTable.Steps steps = idf.steps();
        to.writeByte(steps.keyBits());
        boolean exact = steps.keyBits() == Long.SIZE;
        if (!exact) {
            to.writeFloat(steps.least());
            to.writeFloat(steps.step());
        }
        to.writeInt(idf.size());
        writeKeys(idf.size(), idf::key, steps.keyBits(), to);
        to.writeEach(
                idf.size(), exact ? i -> to.writeFloat(idf.weight(i)) : i -> to.writeByte(steps.count(idf.weight(i))));
    }

    public static IdfTable readIdf(ModelReader from) {
        int keyBits = from.readByte("idf key bits");
        if (keyBits == Long.SIZE) {
            int rows = from.readCount(12, "idf");
            return IdfTable.of(from.readLongs(rows, "idf keys"), from.readFloats(rows, "idf weights"));
        }
        int known = new Quantization(keyBits, List.of()).keyBits();
        float[] range = from.readFloats(2, "idf range");
        IdfTable.Steps steps = new IdfTable.Steps(known, range[0], range[1]);
        if (!Float.isFinite(steps.weight(255)) || !(steps.step() >= 0)) {
            throw new ModelFormatException("idf from " + steps.least() + " in steps of " + steps.step());
        }
        int rows = from.readCount(2, "idf");
        ByteBuffer stored = from.rest();
        Optional<SharedKeys.Table> same = from.sharedKeys().find(rows, keyBits, stored);
        if (same.isPresent()) {
            from.skip(same.get().keys().limit());
            return same.get().idf().withWeights(readIdfWeights(rows, steps, from), steps);
        }
        long[] keys = readKeys(rows, keyBits, from);
        stored.limit(stored.limit() - from.rest().limit());
        IdfTable idf = IdfTable.compact(keys, readIdfWeights(rows, steps, from), steps);
        from.sharedKeys().add(idf, stored);
        return idf;
    }

    private static float[] readIdfWeights(int rows, IdfTable.Steps steps, ModelReader from) {
        byte[] counts = from.readBytes(rows, "idf weights");
        float[] weights = new float[rows];
        for (int i = 0; i < rows; i++) {
            weights[i] = steps.weight(counts[i] & 0xFF);
        }
        return weights;
    }

    /** Skips a valid idf and returns its size. */
    public static int skipIdf(ModelReader from) {
        if (from.readByte("idf key bits") == Long.SIZE) {
            int rows = from.readInt("idf");
            from.skip(rows * (Long.BYTES + Float.BYTES));
            return rows;
        }
        from.skip(2 * Float.BYTES);
        int rows = from.readInt("idf");
        from.skipVarints(rows);
        from.skip(rows);
        return rows;
    }

    /** Writes ascending keys. Keys shorter than 64 bits are delta-encoded. */
    private static void writeKeys(int rows, IntToLongFunction keys, int keyBits, ModelWriter to) throws IOException {
        long before = 0;
        for (int row = 0; row < rows; row++) {
            if (keyBits == Long.SIZE) {
                to.writeLong(keys.applyAsLong(row));
            } else {
                long key = keys.applyAsLong(row) >>> (Long.SIZE - keyBits);
                to.writeVarint(key - before);
                before = key;
            }
        }
    }

    private static long[] readKeys(int rows, int keyBits, ModelReader from) {
        if (keyBits == Long.SIZE) {
            return from.readLongs(rows, "keys");
        }
        long[] keys = from.readVarints(rows, "key");
        long key = 0;
        for (int row = 0; row < rows; row++) {
            key += keys[row];
            keys[row] = key << (Long.SIZE - keyBits);
        }
        return keys;
    }
}
