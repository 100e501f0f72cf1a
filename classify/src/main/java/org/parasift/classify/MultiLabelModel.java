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

    /** {@return the probability from which a label is predicted, unless it has {@linkplain MultiLabelClassifier#thresholds its own}} */
    public abstract double threshold();

    /**
     * Tells whether a text that reaches the threshold for no label gets its most probable one. Training enables this
     * if nearly every training text has a label.
     *
     * @return true if every text with a word that the model knows gets at least one label, apart from the effect of
     *     {@link MultiLabelClassifier#withThreshold}
     */
    public abstract boolean predictsAtLeastOneLabel();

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
