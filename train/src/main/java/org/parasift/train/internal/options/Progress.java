package org.parasift.train.internal.options;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.train.eval.Prediction;

/** Receives the steps of a training run, and the results of each fold. */
@FunctionalInterface
public interface Progress {
    Progress NONE = (what, done, of) -> {};

    /** Returns an instance that ignores all steps, but may still want the models of the folds to be kept. */
    static Progress silent(boolean readsFoldModels) {
        return new Progress() {
            @Override
            public void step(String what, int done, int of) {}

            @Override
            public boolean readsFoldModels() {
                return readsFoldModels;
            }
        };
    }

    /** Reports that the step described by {@code what} begins, after {@code done} steps out of {@code of}. */
    void step(String what, int done, int of);

    /** Reports progress within a long step, like {@link #step}. It may be called very often. */
    default void advance(String what, int done, int of) {}

    /** Returns a view for the steps from {@code first} up to {@code end}, out of all. It reports no folds. */
    default Progress part(int first, int end, int steps) {
        Progress whole = this;
        return new Progress() {
            @Override
            public void step(String what, int done, int of) {
                whole.step(what, first * of + (end - first) * done, steps * of);
            }

            @Override
            public void advance(String what, int done, int of) {
                whole.advance(what, first * of + (end - first) * done, steps * of);
            }

            @Override
            public boolean readsFoldModels() {
                return whole.readsFoldModels();
            }
        };
    }

    /** Returns whether {@link #fold} reads the models. If not, a run may release them early, and pass none. */
    default boolean readsFoldModels() {
        return false;
    }

    /** Reports a fold's predictions and the model fitted on the other folds, which is empty if they have only one label. */
    default void fold(Optional<Model> model, List<Prediction> predictions) {}
}
