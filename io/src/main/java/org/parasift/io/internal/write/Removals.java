package org.parasift.io.internal.write;

import org.parasift.classify.CleanedArticle;

/** Defines the number that every output format calls {@code removed}. */
public final class Removals {
    private Removals() {}

    /** Counts the removed paragraphs and segments together, so the result is 0 only if the text is unchanged. */
    public static int count(CleanedArticle result) {
        return result.removedCount() + result.removedSegmentCount();
    }
}
