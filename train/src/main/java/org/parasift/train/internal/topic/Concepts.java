package org.parasift.train.internal.topic;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.Arrays;
import java.util.BitSet;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.internal.settings.Settings;

/**
 * Describes each subword of a built-in table by the English words with the most similar vectors, so that "Krieg" and "战争"
 * both count as "war". A linear model over these concepts can give neighbouring words different weights, which one over the
 * vectors cannot. Subwords without a close English word count little, so it also depends less on the language.
 *
 * @param size the number of concepts; 0 for a custom table
 * @param perRow the number of concepts of each subword
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record Concepts(int size, int perRow, char[] concepts, float[] weights) {
    private static final String BASE = "multilingual-1";

    static Concepts of(VectorTable table, Settings settings) {
        return table.isBuiltIn() ? read(table, settings) : new Concepts(0, 0, new char[0], new float[0]);
    }

    int concept(int row, int rank) {
        return concepts[row * perRow + rank];
    }

    /** Returns a concept's weight. The weights of a row have the squared cosine of the nearest concept as their length. */
    float weight(int row, int rank) {
        return weights[row * perRow + rank];
    }

    /** Reads the concepts of the first built-in table, and replaces those of the rows that differ in a later one. */
    private static Concepts read(VectorTable table, Settings settings) {
        ByteBuffer base = TableResources.read(BASE, "concepts");
        int size = base.getInt();
        int perRow = base.getInt();
        char[] concepts = new char[table.size() * perRow];
        byte[] cosines = new byte[concepts.length];
        BitSet baseRows = new BitSet();
        baseRows.set(0, base.remaining() / (perRow * (Character.BYTES + Byte.BYTES)));
        readRows(base, baseRows, perRow, concepts, cosines);
        if (!table.name().equals(BASE)) {
            ByteBuffer patch = TableResources.read(table.name(), "concepts");
            readRows(patch, BitSet.valueOf(TableResources.block(patch)), perRow, concepts, cosines);
        }
        return new Concepts(size, perRow, concepts, weights(cosines, perRow, settings));
    }

    /** Reads the concepts of some rows as 16-bit numbers, and then their cosines as bytes; nearest first. */
    private static void readRows(ByteBuffer in, BitSet rows, int perRow, char[] concepts, byte[] cosines) {
        CharBuffer numbers = in.asCharBuffer();
        rows.stream().forEachOrdered(row -> numbers.get(concepts, row * perRow, perRow));
        in.position(in.position() + numbers.position() * Character.BYTES);
        rows.stream().forEachOrdered(row -> in.get(cosines, row * perRow, perRow));
    }

    private static float[] weights(byte[] cosines, int perRow, Settings settings) {
        double sharpness = settings.number("topic.subwords.concept-exponent");
        double minWeight = settings.number("topic.subwords.min-concept-fraction");
        double[] powers = new double[256];
        Arrays.setAll(powers, level -> StrictMath.pow(level / 255.0, sharpness));
        float[] weights = new float[cosines.length];
        for (int first = 0; first < weights.length; first += perRow) {
            int nearest = cosines[first] & 0xFF;
            double squares = 0;
            for (int i = first; i < first + perRow; i++) {
                double power = powers[cosines[i] & 0xFF];
                weights[i] = power < minWeight * powers[nearest] ? 0 : (float) power;
                squares += (double) weights[i] * weights[i];
            }
            for (int i = first; i < first + perRow && squares > 0; i++) {
                weights[i] = (float) (weights[i] / Math.sqrt(squares) * nearest * nearest / (255 * 255));
            }
        }
        return weights;
    }
}
