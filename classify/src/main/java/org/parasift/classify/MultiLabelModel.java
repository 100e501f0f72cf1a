package org.parasift.classify;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.SortedMap;

/** The trained model of a {@link MultiLabelClassifier}. Immutable and thread-safe. */
public abstract class MultiLabelModel {
    /** Creates a model. Only Parasift extends this class. */
    protected MultiLabelModel() {}

    /** {@return all labels of the model, sorted} */
    public abstract List<String> labels();

    /** {@return the probability from which a label is predicted, unless it has one of the {@link #thresholds}} */
    public abstract double threshold();

    /** {@return the thresholds that were set with {@link #withThreshold}, by label} */
    public abstract SortedMap<String, Double> thresholds();

    /**
     * Sets the probability from which a label is predicted. Below it, the label is never predicted, even if the text then
     * has none. The other labels are predicted as before. A text without a word that the model knows still gets no label.
     *
     * @param label one of the model's labels
     * @param probability the probability at or above which the label is predicted
     * @return a copy, for {@code MultiLabelClassifier.of}
     * @throws IllegalArgumentException if the model has no such label, or the probability is not between 0 and 1
     */
    public abstract MultiLabelModel withThreshold(String label, double probability);

    /**
     * Tells whether a text that reaches the threshold for no label gets its most probable one. Training enables this
     * if nearly every training text has a label.
     *
     * @return true if every text with a word that the model knows gets at least one label, apart from the effect of
     *     {@link #withThreshold}
     */
    public abstract boolean predictsAtLeastOneLabel();

    /** {@return the columns that must accompany each text, because the model was trained with them; usually none} */
    public abstract List<String> featureColumns();

    /**
     * Lists the words that speak most for a label, as {@link Model#strongestWords} does.
     *
     * @param label one of the model's labels
     * @return at most 50 words, the strongest first; none for a model of an earlier release that has no word vectors
     * @throws IllegalArgumentException if the model has no such label
     */
    public abstract List<WordEffect> strongestWords(String label);

    /** {@return the provenance: data, settings, versions and metrics} */
    public abstract SortedMap<String, String> manifest();

    /**
     * Writes the model in the {@code .psm} format, which {@code MultiLabelClassifier.read} reads.
     *
     * @param out the destination, which stays open
     * @throws IOException if writing fails
     */
    public abstract void write(OutputStream out) throws IOException;
}
