package org.parasift.builder.unrelated;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.parasift.classify.internal.parts.unrelated.ParagraphWords;
import org.parasift.features.internal.network.Cosines;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.vectors.VectorTable;

/**
 * Describes a paragraph by its subwords and the sum of their pretrained vectors. Both are linear in the subwords, so they
 * fold into one weight each, also for subwords that training never saw.
 */
final class SubwordFeatures {
    private final VectorTable table = VectorTable.builtIn();

    // The columns are the dimensions of the vectors, the intercept, and then the subwords.
    private final int intercept = table.dimensions();
    private final int firstSubword = intercept + 1;

    // By subword: its row in the table, the factor of that vector, and the value of its own feature.
    private final int[] tableRows;
    private final float[] vectorScales;
    private final float[] ownValues;

    /** The distinct columns of a paragraph, and their values. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Encoded(int[] columns, float[] values) {}

    /** A subword's own feature has the value {@code scale * length ^ exponent}, where length is that of its vector. */
    SubwordFeatures(SubwordVectors vocabulary, double scale, double exponent) {
        this.tableRows = new int[vocabulary.weights().size()];
        this.vectorScales = new float[tableRows.length];
        this.ownValues = new float[tableRows.length];
        // Of two subwords whose shortened keys collide, the vocabulary has the earlier one.
        for (int row = table.size() - 1; row >= 0; row--) {
            int subword = vocabulary.weights().table().row(table.key(row));
            float length = vocabulary.weights().weight(subword);
            float[] vector = new float[table.dimensions()];
            table.add(row, 1, vector, 0);
            tableRows[subword] = row;
            vectorScales[subword] = (float) (length / Cosines.length(vector));
            ownValues[subword] = (float) (scale * StrictMath.pow(length, exponent));
        }
    }

    int columns() {
        return firstSubword + tableRows.length;
    }

    /** Encodes the paragraph that was read last. */
    Encoded encode(ParagraphWords words) {
        int[] columns = IntStream.range(0, firstSubword + words.size()).toArray();
        float[] values = new float[columns.length];
        values[intercept] = 1;
        for (int i = 0; i < words.size(); i++) {
            int subword = words.row(i);
            table.add(tableRows[subword], (float) (vectorScales[subword] / words.norm()), values, 0);
            columns[firstSubword + i] = firstSubword + subword;
            values[firstSubword + i] = (float) (ownValues[subword] / words.norm());
        }
        return new Encoded(columns, values);
    }

    /** Returns the bias among the fitted weights of the columns. */
    double bias(double[] weights) {
        return weights[intercept];
    }

    /** Converts the fitted weights of the columns to one weight per subword. */
    float[] fold(double[] weights) {
        float[] folded = new float[tableRows.length];
        float[] vector = new float[table.dimensions()];
        for (int subword = 0; subword < folded.length; subword++) {
            Arrays.fill(vector, 0);
            table.add(tableRows[subword], vectorScales[subword], vector, 0);
            double sum = ownValues[subword] * weights[firstSubword + subword];
            for (int d = 0; d < vector.length; d++) {
                sum += vector[d] * weights[d];
            }
            folded[subword] = (float) sum;
        }
        return folded;
    }
}
