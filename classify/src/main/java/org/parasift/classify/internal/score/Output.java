package org.parasift.classify.internal.score;

import java.util.List;

/** The log-odds that the network gives a unit. Stored models depend on their order. */
public enum Output {
    /** The unit is boilerplate by the label guide. */
    SPAM,

    /** The unit is missing from the main text of a page, by the conventions of public benchmarks. Serves only training. */
    OUTSIDE_MAIN_TEXT,

    // The kinds of boilerplate, given that the unit is boilerplate.
    TEASER,
    BLURB,
    REPEAT,
    BYLINE,
    PROMO,
    FURNITURE,
    ERROR_PAGE;

    /** The number of outputs. */
    public static final int COUNT = values().length;

    /** The outputs that name a kind of boilerplate. */
    public static final List<Output> KINDS = List.of(values()).subList(TEASER.ordinal(), COUNT);
}
