package org.parasift.classify;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;

/** The result of {@link MultiLabelClassifier#predict}. Immutable and thread-safe. */
public final class MultiLabelPrediction {
    private final MultiLabelModelImpl model;
    private final double[] scores;
    private final List<String> labels;

    MultiLabelPrediction(MultiLabelModelImpl model, double[] scores) {
        this.model = model;
        this.scores = scores;
        this.labels = Arrays.stream(model.select(scores))
                .mapToObj(model.labels()::get)
                .toList();
    }

    /** {@return the predicted labels, the most probable first; possibly none} */
    public List<String> labels() {
        return labels;
    }

    /**
     * Returns the probability that a label applies. The probabilities of different labels need not sum to 1.
     *
     * @param label any label, predicted or not
     * @return its probability, or 0 if the model has no such label
     */
    public double probability(String label) {
        int index = Collections.binarySearch(model.labels(), label);
        return index < 0 ? 0 : model.probability(scores[index]);
    }

    /** Returns whether another object predicts the same labels, and has the same probabilities for all possible ones. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MultiLabelPrediction that
                && labels.equals(that.labels)
                && model.labels().equals(that.model.labels())
                && Arrays.equals(probabilities(), that.probabilities());
    }

    @Override
    public int hashCode() {
        return 31 * labels.hashCode() + Arrays.hashCode(probabilities());
    }

    private double[] probabilities() {
        return Arrays.stream(scores).map(model::probability).toArray();
    }

    /** Returns the predicted labels, as in {@code [trade 0.934, wheat 0.712]}. */
    @Override
    public String toString() {
        return labels.stream()
                .map(label -> Probabilities.format(label, probability(label)))
                .collect(Collectors.joining(", ", "[", "]"));
    }
}
