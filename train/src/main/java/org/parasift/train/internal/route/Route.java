package org.parasift.train.internal.route;

import org.parasift.train.internal.options.Progress;

/**
 * One way to train a model, with its data and options. Creating a route is cheap, and {@link #train} does all the work.
 *
 * @param <R> the model, with what was measured while training it
 */
public interface Route<R> {
    /**
     * Cross-validates, and fits a model on all rows. It writes nothing, and leaves the outcome's objection to the caller.
     *
     * @param progress receives the steps, and the folds of the model that is returned
     */
    R train(Progress progress);
}
