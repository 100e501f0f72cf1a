package org.parasift.io.internal.write;

import org.jspecify.annotations.Nullable;
import org.parasift.classify.CleanedArticle;
import org.parasift.text.ParagraphSplitter;

/** Applies the cleaning of an article to one of its paragraph rows. */
final class ParagraphCell {
    private ParagraphCell() {}

    /** Returns the text cell of a row that holds one paragraph, or null if it is unchanged. A blank row has the index -1. */
    static @Nullable String of(String cell, int paragraph, CleanedArticle result) {
        if (paragraph < 0) {
            return null;
        }
        if (result.isRemoved(paragraph)) {
            return "";
        }
        String whole = result.original().text(paragraph);
        String rest = result.text(paragraph);
        if (rest.equals(whole)) {
            return null;
        }
        // The whitespace around the paragraph stays. A cell with markup is replaced by its text.

        return ParagraphSplitter.trim(cell).equals(whole) ? cell.replace(whole, rest) : rest;
    }
}
