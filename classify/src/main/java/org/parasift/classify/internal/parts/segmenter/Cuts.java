package org.parasift.classify.internal.parts.segmenter;

/**
 * Tests whether the markup of a paragraph allows a cut.
 *
 * <p>For example, no cut lies inside a Markdown link.
 */
public interface Cuts {
    /** Returns whether one segment may end at an offset, and the next start at another. */
    boolean allows(int end, int nextStart);
}
