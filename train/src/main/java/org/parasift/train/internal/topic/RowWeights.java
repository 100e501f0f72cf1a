package org.parasift.train.internal.topic;

import org.parasift.classify.internal.parts.topic.FoldedSubwords;
import org.parasift.features.internal.vectors.Subwords;
import org.parasift.features.internal.vectors.VectorTable;

/**
 * A fitted subword model before quantization.
 *
 * @param lengths the length of the feature vector of each row of the table
 * @param weights each row's dot product with the fitted weights
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record RowWeights(VectorTable table, float[] lengths, float[] weights) {
    public FoldedSubwords quantized() {
        return FoldedSubwords.of(table, lengths, weights);
    }

    /** Returns the log-odds of the topic. */
    double logit(Passages.Passage passage) {
        double sum = 0;
        double squares = 0;
        for (int i = 0; i < passage.size(); i++) {
            int row = passage.row(i);
            sum += Math.sqrt(passage.count(i)) * weights[row];
            squares += (double) passage.count(i) * lengths[row] * lengths[row];
        }
        return sum / Subwords.norm(squares);
    }
}
