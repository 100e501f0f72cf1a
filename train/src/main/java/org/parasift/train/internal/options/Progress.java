package org.parasift.train.internal.options;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.train.eval.Prediction;

/** Receives the steps of a training run, and the results of each fold. */
@FunctionalInterface
public interface Progress {
    Progress NONE = (what, done, of) -> {};

    /** Reports that the step described by {@code what} begins, after {@code done} steps out of {@code of}. */
    void step(String what, int done, int of);

    /** Returns whether {@link #fold} reads the models. If not, a run may release them early, and pass none. */
    default boolean readsFoldModels() {
        return false;
    }

    /** Reports a fold's predictions and the model fitted on the other folds, which is empty if they have only one label. */
    default void fold(Optional<Model> model, List<Prediction> predictions) {}
}
