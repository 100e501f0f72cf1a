package org.parasift.classify.internal.legacy;

import org.parasift.classify.internal.legacy.columns.LayoutColumns;

/** The ages of tree-based news models. Each has its own passes and score adjustments. */
public enum Generation {
    /** Format version 1, which has one stage of trees. */
    NEWS_1,

    /** Format version 2, which adds a second stage and reads Markdown. */
    NEWS_2,

    /** Format version 3, which adds layout features. */
    NEWS_3,

    /** Format version 4, whose second stage has {@code PlaceColumns} and also scores articles of one line. */
    NEWS_4;

    /** Infers the age of a model from the structure of its trees. */
    public static Generation of(TreeScorer trees) {
        if (LayoutColumns.applyTo(trees.trees().columns())) {
            return trees.second().filter(ContextScorer::readsPlaces).isPresent() ? NEWS_4 : NEWS_3;
        }
        return trees.second().isPresent() ? NEWS_2 : NEWS_1;
    }

    /** Returns whether the trees have layout features. */
    public boolean hasLayout() {
        return this == NEWS_3 || this == NEWS_4;
    }
}
