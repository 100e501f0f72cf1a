package org.parasift.classify;

/** Lists the actions that cleaning can take on a paragraph. */
public enum Decision {
    /** Keeps the paragraph. */
    KEEP,
    /** Keeps the paragraph and marks it for manual review. */
    REVIEW,
    /** Removes the paragraph. */
    DROP
}
