package org.parasift.train.internal.route;

import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.result.Outcome;

/** One way to train a model, with its data and options. Creating a route is cheap, and {@link #train} does all the work. */
public interface Route {
    /**
     * Cross-validates, and fits a model on all rows. It writes nothing, and leaves the outcome's objection to the caller.
     *
     * @param progress receives the steps, and the folds of the model that is returned
     */
    Outcome train(Progress progress);
}
