package org.parasift.train.internal.finetune;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.classify.internal.parts.unrelated.TuningFeatures;
import org.parasift.classify.internal.parts.unrelated.UnrelatedTuning;
import org.parasift.train.internal.fit.KeyNumbers;
import org.parasift.train.internal.fit.SparseRow;

/** Maps the subwords of paragraphs and their vectors to the columns of a regression, and its weights back. */
final class SubwordColumns {

    /** A subword's value is this power of the length of its vector, so function words count little. */
    private static final double LENGTH_EXPONENT = 0.75;

    private final KeyNumbers numbers = new KeyNumbers();

    /** The subwords, by number. */
    private final List<Subword> subwords = new ArrayList<>();

    private final int first;
    private final int dimensions;
    private final double vectorScale;
    private final double subwordScale;

    /** A subword's row in the table of vectors, and its value before the division by a paragraph's norm. */
    private record Subword(int index, double value) {}

    /** Uses the columns from {@code first} on: one per dimension, and then one per subword. A larger scale regularizes less. */
    SubwordColumns(int first, int dimensions, double vectorScale, double subwordScale) {
        this.first = first;
        this.dimensions = dimensions;
        this.vectorScale = vectorScale;
        this.subwordScale = subwordScale;
    }

    /** Adds the values of a paragraph to its row. */
    void put(TuningFeatures features, SparseRow row) {
        for (int d = 0; d < dimensions; d++) {
            row.put(first + d, vectorScale * features.vectorSum()[d] / features.norm());
        }
        for (int i = 0; i < features.subwords().length; i++) {
            int number = numbers.number(features.subwords()[i]);
            if (number == subwords.size()) {
                double value = subwordScale * StrictMath.pow(features.lengths()[i], LENGTH_EXPONENT);
                subwords.add(new Subword(features.subwords()[i], value));
            }
            row.put(column(number), subwords.get(number).value / features.norm());
        }
    }

    private int column(int number) {
        return first + dimensions + number;
    }

    /** Returns the column after the last one in use. */
    int end() {
        return column(subwords.size());
    }

    /** Converts the fitted weights of all columns. */
    UnrelatedTuning tuning(double[] weights) {
        float[] direction = new float[dimensions];
        for (int d = 0; d < dimensions; d++) {
            direction[d] = (float) (vectorScale * weights[first + d]);
        }
        SortedMap<Integer, Float> bySubword = new TreeMap<>();
        for (int number = 0; number < subwords.size(); number++) {
            Subword subword = subwords.get(number);
            bySubword.put(subword.index, (float) (subword.value * weights[column(number)]));
        }
        return new UnrelatedTuning(bySubword, direction);
    }
}
