package org.parasift.classify.internal.parts.template;

/**
 * One occurrence of a recurring line in an article that has been classified.
 *
 * @param key the line's {@link ArticleLines.Line#key}
 * @param article the article's fingerprint
 * @param line the line's visible text
 * @param score the spam probability that the model gives the line
 * @param overlap the fraction of the line's longer words that the article's own story uses too
 * @param inCopy whether most of the article recurs but looks like story text, as in a copy or an update
 */
public record Observation(
        long key, long article, String line, double score, double overlap, Place place, boolean inCopy) {
    /** The place of a line relative to the story, from the closest to the most distant. */
    public enum Place {
        /** Directly before text of the story, as a question or as one of a series of sub-headings. */
        PROMPT,
        /** In or next to the story, as one of several short lines with figures. */
        TABLE,
        /** Between paragraphs of the story. */
        INSIDE,
        /** Before the story, with no boilerplate in between. */
        OPENING,
        /** After the story, with no boilerplate in between. */
        CLOSING,
        /** Beyond some boilerplate, or in an article without a story, such as a paywall page. */
        DETACHED
    }
}
