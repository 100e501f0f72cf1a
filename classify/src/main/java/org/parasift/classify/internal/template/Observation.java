package org.parasift.classify.internal.template;

/**
 * One occurrence of a recurring line in an article that has been classified.
 *
 * @param key the line's {@link ArticleLines.Line#key}
 * @param article the article's fingerprint
 * @param line the line's text
 * @param score the spam probability that the model gives the line
 * @param otherLanguage whether the model could not read the line's words
 * @param overlap the fraction of the line's longer words that the article's own story uses too
 * @param nameOverlap the same for its capitalized words
 * @param beforeProse whether the next line looks like a sentence of the story, as it does after a sub-heading
 * @param tableRow whether the line and one next to it look like {@linkplain TableRows rows of a table}
 */
public record Observation(
        long key,
        long article,
        String line,
        double score,
        boolean otherLanguage,
        double overlap,
        double nameOverlap,
        boolean beforeProse,
        boolean tableRow) {}
