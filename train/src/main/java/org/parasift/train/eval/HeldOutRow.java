package org.parasift.train.eval;

import java.util.List;
import java.util.Set;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.train.corpus.Example;

/**
 * A row of {@link HeldOutPredictions}. Unless the model is a multi-label one, each list has one element.
 *
 * @param id the row's value in the id column, as {@code FILE#ID} if several files have it; or else its place as {@code
 *     FILE:LINE}
 * @param example the labelled row
 * @param labels the actual labels
 * @param predicted the predicted labels, the most probable first
 * @param probabilities the probability of each predicted label
 * @param labelProbability the probability that the model gives the actual label. For a multi-label model, it is the
 *     lowest among all labels of the probability that the row rightly has or lacks that label.
 */
public record HeldOutRow(
        String id,
        Example example,
        List<String> labels,
        List<String> predicted,
        List<Double> probabilities,
        double labelProbability) {
    /**
     * Copies the lists.
     *
     * @param id the row's id or place
     * @param example the labelled row
     * @param labels the actual labels
     * @param predicted the predicted labels
     * @param probabilities the probability of each predicted label
     * @param labelProbability the probability of the actual label
     */
    public HeldOutRow {
        labels = List.copyOf(labels);
        predicted = List.copyOf(predicted);
        probabilities = List.copyOf(probabilities);
    }

    /** {@return the text as the labelled data has it, before any HTML was converted} */
    public String text() {
        String written = example.metadata().written();
        return written.isEmpty() ? example.text() : written;
    }

    /** {@return whether the predicted labels differ from the actual ones} */
    public boolean isWrong() {
        return !labels.equals(predicted) && !Set.copyOf(labels).equals(Set.copyOf(predicted));
    }

    /** Returns the id, the labels and the start of the text: {@code r7: predicted [sport], actual [world]: 'A draw'}. */
    @Override
    public String toString() {
        return id + ": predicted " + predicted + ", actual " + labels + ": " + Quoting.quote(example.text());
    }
}
