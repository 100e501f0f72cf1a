package org.parasift.classify.internal.parts.network;

import java.util.Arrays;
import org.parasift.features.internal.network.EncodedUnit;
import org.parasift.features.internal.network.Input;
import org.parasift.features.internal.network.QuantizedRows;
import org.parasift.features.internal.network.RowSum;
import org.parasift.features.internal.network.SubwordVectors;

/**
 * A trained network. Immutable and thread-safe.
 *
 * @param vectors the pretrained vectors that the encoder needs
 * @param embeddings one row for each hashed feature; many features share a row
 * @param offsets what is added to the spam score, so that one threshold serves every kind of text
 */
public record Network(SubwordVectors vectors, QuantizedRows embeddings, Layers layers, Offsets offsets) {
    /**
     * Additions to the log-odds of spam.
     *
     * @param otherLanguage for a unit of a text that is not English
     * @param flattened for a segment of a line that holds several paragraphs
     * @param attached for a segment of an ordinary line
     */
    public record Offsets(float otherLanguage, float flattened, float attached) {
        public static final Offsets NONE = new Offsets(0, 0, 0);

        /** Returns the sum of the offsets that apply to a unit. */
        public float of(EncodedUnit unit) {
            float[] numbers = unit.numbers();
            return otherLanguage * numbers[Input.LAYOUT_OTHER_LANGUAGE.ordinal()]
                    + flattened * numbers[Input.LAYOUT_FLATTENED.ordinal()]
                    + attached * numbers[Input.LAYOUT_ATTACHED.ordinal()];
        }
    }

    public Network {
        if (layers.input().inputs() != inputs(embeddings.columns(), vectors)) {
            throw new IllegalArgumentException("the network has "
                    + layers.input().inputs() + " inputs (expected " + inputs(embeddings.columns(), vectors) + ")");
        }
    }

    /** Returns the number of inputs: one sum of embeddings per bag, followed by the unit's numbers. */
    public static int inputs(int embeddingSize, SubwordVectors vectors) {
        return EncodedUnit.BAGS * embeddingSize + Input.COUNT + vectors.size();
    }

    /** Writes the inputs of a unit, given the thread's sum for the {@link #embeddings}. */
    public void embed(EncodedUnit unit, RowSum sum, float[] into) {
        int size = embeddings.columns();
        Arrays.fill(into, 0, EncodedUnit.BAGS * size, 0);
        for (int bag = 0; bag < EncodedUnit.BAGS; bag++) {
            sum.addBag(unit, bag);
            sum.moveTo(into, bag * size, unit.bagWeight(bag));
        }
        System.arraycopy(unit.numbers(), 0, into, EncodedUnit.BAGS * size, unit.numbers().length);
    }
}
