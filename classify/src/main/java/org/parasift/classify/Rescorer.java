package org.parasift.classify;

import org.jspecify.annotations.Nullable;

/**
 * Revises the result of a paragraph that a news model scored as spam. Rescorers run in order until the result is no longer
 * spam or is an error page. Owned by one thread.
 */
interface Rescorer {
    /** Attributes spam in an error, bot-check or region-block page to the page as a whole. */
    Rescorer ERROR_PAGE = (whole, result) -> {
        if (whole.trees().isErrorPage()) {
            result.basis = Basis.ERROR_PAGE;
        }
        return null;
    };

    /**
     * Revises a result in place, leaving {@code whole} at the same paragraph. Returns the predictor whose scores now
     * explain the result, or null if that has not changed.
     */
    @Nullable
    ParagraphPredictor rescore(ParagraphPredictor whole, ParagraphResult result);
}
