package org.parasift.classify.internal.parts.network;

import java.io.IOException;
import java.util.Arrays;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.WeightSections;
import org.parasift.features.internal.network.QuantizedRows;
import org.parasift.features.internal.network.SubwordVectors;

/** Reads and writes a {@link Network}; see docs/internals/model-format.md. */
public final class NetworkSection {
    // Limits that keep the buffers of a thread small, and every sum finite.
    public static final int MAX_WIDTH = 512;
    public static final int MAX_DEPTH = 4;
    private static final float MAX_WEIGHT = 100;

    private NetworkSection() {}

    public static void write(Network network, ModelWriter to) throws IOException {
        WeightSections.writeIdf(network.vectors().weights(), to);
        write(network.vectors().vectors(), to);
        write(network.embeddings(), to);
        to.writeInt(network.layers().width());
        to.writeInt(network.layers().recurrent().size());
        for (Dense layer : network.layers().all()) {
            for (float[] row : layer.weights()) {
                write(row, to);
            }
            write(layer.bias(), to);
        }
        Network.Offsets offsets = network.offsets();
        write(new float[] {offsets.otherLanguage(), offsets.flattened(), offsets.attached()}, to);
    }

    private static void write(QuantizedRows rows, ModelWriter to) throws IOException {
        to.writeInt(rows.columns());
        to.writeInt(rows.bits());
        to.writeFloat(rows.step());
        to.writeBlock(rows.bytes());
    }

    private static void write(float[] values, ModelWriter to) throws IOException {
        to.writeEach(values.length, i -> to.writeFloat(values[i]));
    }

    public static Network read(ModelReader from) {
        SubwordVectors vectors = new SubwordVectors(WeightSections.readIdf(from), readRows(from));
        if (!(Math.abs(vectors.weights().steps().weight(255)) <= MAX_WEIGHT)
                || vectors.weights().steps().step() == 0) {
            throw new ModelFormatException(
                    "subword weights " + vectors.weights().steps() + " are out of range");
        }
        QuantizedRows embeddings = readRows(from);
        int width = from.readInt("network width");
        int depth = from.readInt("network depth");
        if (width < 2 || width > MAX_WIDTH || depth < 0 || depth > MAX_DEPTH) {
            throw new ModelFormatException("a network of " + depth + " layers of width " + width + " (expected at most "
                    + MAX_DEPTH + " of width 2 to " + MAX_WIDTH + ")");
        }
        Layers layers = Layers.of(
                Network.inputs(embeddings.columns(), vectors),
                width,
                depth,
                (inputs, outputs) -> readLayer(from, inputs, outputs));
        float[] offsets = readWeights(from, 3);
        return new Network(vectors, embeddings, layers, new Network.Offsets(offsets[0], offsets[1], offsets[2]));
    }

    private static QuantizedRows readRows(ModelReader from) {
        return new QuantizedRows(
                from.readInt("columns"), from.readInt("bits"), from.readFloats(1, "step")[0], from.readBlock("rows"));
    }

    /** Allocates each row only when its bytes are found. */
    private static Dense readLayer(ModelReader from, int inputs, int outputs) {
        float[][] weights = new float[inputs][];
        Arrays.setAll(weights, _ -> readWeights(from, outputs));
        return new Dense(weights, readWeights(from, outputs));
    }

    private static float[] readWeights(ModelReader from, int count) {
        float[] weights = from.readFloats(count, "network weights");
        for (float weight : weights) {
            if (!(Math.abs(weight) <= MAX_WEIGHT)) {
                throw new ModelFormatException("network weight " + weight + " (expected at most " + MAX_WEIGHT + ")");
            }
        }
        return weights;
    }
}
