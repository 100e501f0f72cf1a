package org.parasift.classify.internal.parts.unrelated;

import java.io.IOException;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.features.internal.network.SubwordVectors;

/** A linear model for each {@link Content}, over the subwords of the network's vocabulary. Immutable and thread-safe. */
public final class ContentWeights {
    /** The largest magnitude of any weight of the pass. */
    public static final double MAX_WEIGHT = 1000;

    private static final int BITS = 6;
    private static final int MAX_LEVEL = 31;
    private static final int ROW_BYTES = 3;

    private final float[] biases;
    private final float[] steps;

    /** For each subword, one signed level per content, low bits first. Most weights are small, so levels are spaced quadratically. */
    private final byte[] levels;

    private ContentWeights(float[] biases, float[] steps, byte[] levels) {
        for (int content = 0; content < Content.COUNT; content++) {
            requireBounded(biases[content]);
            requireBounded(steps[content] * MAX_LEVEL * MAX_LEVEL);
        }
        this.biases = biases;
        this.steps = steps;
        this.levels = levels;
    }

    /** Refuses a weight that could make a score infinite. */
    public static void requireBounded(double weight) {
        if (!(Math.abs(weight) <= MAX_WEIGHT)) {
            throw new IllegalArgumentException(
                    "weight " + weight + " for unrelated paragraphs (expected at most " + MAX_WEIGHT + ")");
        }
    }

    /** Quantizes weights, which are indexed by content and then by subword. */
    public static ContentWeights of(float[] biases, float[][] weights) {
        float[] steps = new float[Content.COUNT];
        byte[] levels = new byte[ROW_BYTES * weights[0].length];
        for (int content = 0; content < Content.COUNT; content++) {
            steps[content] = largest(weights[content]) / MAX_LEVEL / MAX_LEVEL;
            for (int row = 0; row < weights[content].length; row++) {
                float weight = weights[content][row];
                int level = (int) Math.copySign(Math.rint(Math.sqrt(Math.abs(weight) / steps[content])), weight);
                int bits = (level & ((1 << BITS) - 1)) << (content * BITS);
                for (int i = 0; i < ROW_BYTES; i++) {
                    levels[row * ROW_BYTES + i] |= (byte) (bits >> (i * Byte.SIZE));
                }
            }
        }
        return new ContentWeights(biases.clone(), steps, levels);
    }

    static float largest(float[] weights) {
        float largest = Float.MIN_NORMAL;
        for (float weight : weights) {
            largest = Math.max(largest, Math.abs(weight));
        }
        return largest;
    }

    /** Returns whether there is a weight for each subword of a vocabulary, and no other. */
    public boolean matches(SubwordVectors vectors) {
        return levels.length == (long) ROW_BYTES * vectors.weights().size();
    }

    /** Returns the log-odds that a paragraph has some content. */
    double score(Content content, ParagraphWords words) {
        int shift = shift(content);
        int sum = 0;
        for (int i = 0; i < words.size(); i++) {
            sum += inSteps(levels(words.row(i)), shift);
        }
        return biases[content.ordinal()] + sum * (steps[content.ordinal()] / words.norm());
    }

    /** Returns one subword's part of the {@link #score}. */
    double term(Content content, ParagraphWords words, int subword) {
        return inSteps(levels(words.row(subword)), shift(content)) * (steps[content.ordinal()] / words.norm());
    }

    private int levels(int row) {
        int at = row * ROW_BYTES;
        return (levels[at] & 0xFF) | (levels[at + 1] & 0xFF) << Byte.SIZE | levels[at + 2] << (2 * Byte.SIZE);
    }

    /** Returns the shift that moves the level of a content to the highest bits. */
    private static int shift(Content content) {
        return Integer.SIZE - BITS * (content.ordinal() + 1);
    }

    private static int inSteps(int levels, int shift) {
        int level = levels << shift >> (Integer.SIZE - BITS);
        return level * Math.abs(level);
    }

    void write(ModelWriter to) throws IOException {
        to.writeEach(biases.length, i -> to.writeFloat(biases[i]));
        to.writeEach(steps.length, i -> to.writeFloat(steps[i]));
        to.writeBlock(levels);
    }

    static ContentWeights read(ModelReader from) {
        return new ContentWeights(
                from.readFloats(Content.COUNT, "content biases"),
                from.readFloats(Content.COUNT, "content weight steps"),
                from.readBlock("content weights"));
    }
}
