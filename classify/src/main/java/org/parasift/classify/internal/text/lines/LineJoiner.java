package org.parasift.classify.internal.text.lines;

/** Decides which line breaks lie inside a paragraph, as in wrapped text or a sentence that is broken at a link. */
public interface LineJoiner {
    /** Returns for each line whether it continues on the next one. Only {@linkplain TextLines#canJoin joinable} lines may. */
    boolean[] continuations(TextLines lines);
}
