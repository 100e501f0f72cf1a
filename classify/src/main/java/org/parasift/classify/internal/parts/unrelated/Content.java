package org.parasift.classify.internal.parts.unrelated;

/** The scores that a paragraph's own words give. Stored models depend on their order. */
public enum Content {
    /** Advertising or soft news, such as sport, gossip and recipes, as opposed to politics. */
    SOFT_NEWS,

    /** An advertisement or a spam comment, as opposed to news on any topic. */
    ADVERTISEMENT,

    /** A site's prompt or notice, as opposed to news on any topic. */
    NOTICE,

    /** Advertising or soft news, as opposed to the digressions of a story on geopolitics. */
    INSERTION;

    public static final int COUNT = values().length;
}
