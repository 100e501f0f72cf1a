package org.parasift.classify.internal.parts.unrelated;

import java.io.IOException;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;

/** A linear model for each {@link Wording}, over the rows of {@link WordPairs}. Immutable and thread-safe. */
@SuppressWarnings("EnumOrdinal") // the order of the scores is that of the model file
public final class WordingWeights {

    private final float[] biases;
    private final float[] steps;

    /** For each wording and then each row, the weight as a multiple of the wording's step. */
    private final byte[] levels;

    private WordingWeights(float[] biases, float[] steps, byte[] levels) {
        for (int wording = 0; wording < Wording.COUNT; wording++) {
            ContentWeights.requireBounded(biases[wording]);
            ContentWeights.requireBounded(steps[wording] * Byte.MAX_VALUE);
        }
        if (levels.length != Wording.COUNT * WordPairs.ROWS) {
            throw new IllegalArgumentException(
                    levels.length + " weights of word pairs (expected " + Wording.COUNT * WordPairs.ROWS + ")");
        }
        this.biases = biases;
        this.steps = steps;
        this.levels = levels;
    }

    /** Quantizes weights, which are indexed by wording and then by row. */
    public static WordingWeights of(float[] biases, float[][] weights) {
        float[] steps = new float[Wording.COUNT];
        byte[] levels = new byte[Wording.COUNT * WordPairs.ROWS];
        for (int wording = 0; wording < Wording.COUNT; wording++) {
            steps[wording] = ContentWeights.largest(weights[wording]) / Byte.MAX_VALUE;
            for (int row = 0; row < WordPairs.ROWS; row++) {
                levels[wording * WordPairs.ROWS + row] = (byte) Math.rint(weights[wording][row] / steps[wording]);
            }
        }
        return new WordingWeights(biases.clone(), steps, levels);
    }

    /** Returns the log-odds that the paragraph that was read last has some wording. */
    double score(Wording wording, WordPairs pairs) {
        int first = wording.ordinal() * WordPairs.ROWS;
        int sum = 0;
        for (int i = 0; i < pairs.size(); i++) {
            sum += levels[first + pairs.row(i)];
        }
        return biases[wording.ordinal()] + sum * (steps[wording.ordinal()] / pairs.norm());
    }

    /** Returns one feature's part of the {@link #score}. */
    double term(Wording wording, WordPairs pairs, int feature) {
        return levels[wording.ordinal() * WordPairs.ROWS + pairs.row(feature)]
                * (steps[wording.ordinal()] / pairs.norm());
    }

    void write(ModelWriter to) throws IOException {
        to.writeEach(biases.length, i -> to.writeFloat(biases[i]));
        to.writeEach(steps.length, i -> to.writeFloat(steps[i]));
        to.writeBlock(levels);
    }

    static WordingWeights read(ModelReader from) {
        return new WordingWeights(
                from.readFloats(Wording.COUNT, "wording biases"),
                from.readFloats(Wording.COUNT, "wording weight steps"),
                from.readBlock("wording weights"));
    }
}
