package org.parasift.train.internal.settings;

import java.io.IOException;
import java.util.List;
import org.parasift.classify.Model;

/** Trains variants of a tree model on fixed cross-validation folds. */
public interface VariantTrainer {
    /** Returns an uncalibrated model with both stages for each fold, trained without it. */
    List<Model> models(Settings settings) throws IOException;
}
