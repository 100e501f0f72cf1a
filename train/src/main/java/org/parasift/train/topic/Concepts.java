package org.parasift.train.topic;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.parasift.features.VectorTable;
import org.parasift.train.internal.settings.Settings;

/**
 * Describes each subword of the built-in table by the English words with the most similar vectors, so that "Krieg" and "战争"
 * both count as "war". A linear model over these concepts can give neighbouring words different weights, which one over the
 * vectors cannot. Subwords without a close English word count little, so it also depends less on the language.
 *
 * @param size the number of concepts; 0 for a custom table
 * @param perRow the number of concepts of each subword
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record Concepts(int size, int perRow, char[] concepts, float[] weights) {
    private static final String RESOURCE = "META-INF/parasift/vectors/" + VectorTable.BUILT_IN + "-concepts.bin";

    static Concepts of(VectorTable table, Settings settings) {
        return table.isBuiltIn() ? read(settings) : new Concepts(0, 0, new char[0], new float[0]);
    }

    int concept(int row, int rank) {
        return concepts[row * perRow + rank];
    }

    /** Returns a concept's weight. The weights of a row have the squared cosine of the nearest concept as their length. */
    float weight(int row, int rank) {
        return weights[row * perRow + rank];
    }

    /** Reads the two counts, the concepts of all rows as 16-bit numbers, and their cosines as bytes; nearest first. */
    private static Concepts read(Settings settings) {
        double sharpness = settings.number("topic.subwords.concept-exponent");
        double minWeight = settings.number("topic.subwords.min-concept-fraction");
        ByteBuffer in;
        try (InputStream stream = VectorTable.class.getClassLoader().getResourceAsStream(RESOURCE)) {
            in = ByteBuffer.wrap(Objects.requireNonNull(stream, RESOURCE).readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + RESOURCE, e);
        }
        int size = in.getInt();
        int perRow = in.getInt();
        char[] concepts = new char[in.remaining() / 3];
        in.asCharBuffer().get(concepts);
        int cosines = in.position() + 2 * concepts.length;
        double[] powers = new double[256];
        Arrays.setAll(powers, level -> StrictMath.pow(level / 255.0, sharpness));
        float[] weights = new float[concepts.length];
        for (int first = 0; first < weights.length; first += perRow) {
            int nearest = in.get(cosines + first) & 0xFF;
            double squares = 0;
            for (int i = first; i < first + perRow; i++) {
                double power = powers[in.get(cosines + i) & 0xFF];
                weights[i] = power < minWeight * powers[nearest] ? 0 : (float) power;
                squares += (double) weights[i] * weights[i];
            }
            for (int i = first; i < first + perRow && squares > 0; i++) {
                weights[i] = (float) (weights[i] / Math.sqrt(squares) * nearest * nearest / (255 * 255));
            }
        }
        return new Concepts(size, perRow, concepts, weights);
    }
}
