package org.parasift.classify.internal.pipeline.score;

import java.util.List;

/**
 * The kinds of model, each with its own passes and score adjustments. A stored model must keep its predictions, so a
 * change to a pass needs a {@code PassSetting} whose default keeps the earlier behaviour, or a new generation.
 */
public enum Generation {
    /** Any model other than a news model: linear models, and trees that score labels directly. */
    GENERAL,

    /** News models of format version 1, which have one stage of trees. */
    NEWS_1,

    /** News models of format version 2, which add a second stage and read Markdown. */
    NEWS_2,

    /** News models of format version 3, which add layout features. */
    NEWS_3,

    /** News models of format version 4, whose second stage has {@code PlaceColumns} and also scores articles of one line. */
    NEWS_4,

    /** News models of format version 7, in which one network scores every language and layout. */
    NETWORK_1,

    /** Networks that also decode HTML entities, and have the rules for short items and captions. */
    NETWORK_2;

    /** The generations of networks. A model file stores the position in this list, counted from 1. */
    public static final List<Generation> NETWORKS = List.of(NETWORK_1, NETWORK_2);

    /** Returns whether a network scores the text. */
    public boolean isNetwork() {
        return NETWORKS.contains(this);
    }

    /** Returns whether the model has trees with layout features. */
    public boolean hasLayout() {
        return this == NEWS_3 || this == NEWS_4;
    }

    /** Returns whether the model has learned that a headline on its own is a story, but only as an article. */
    public boolean readsOneLineAsArticle() {
        return this == NEWS_4 || isNetwork();
    }
}
