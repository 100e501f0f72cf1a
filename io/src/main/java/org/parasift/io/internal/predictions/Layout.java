package org.parasift.io.internal.predictions;

import java.util.List;
import java.util.Locale;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** The way a plain text separates its paragraphs. */
public enum Layout {
    /** The text has a single paragraph. */
    ONE_PARAGRAPH,
    /** Paragraphs are separated by blank lines. */
    BLANK_LINES,
    /** Paragraphs are separated by single line breaks. */
    BARE_NEWLINES,
    /** The text uses both separators. */
    BOTH;

    /**
     * Determines the layout of an article.
     *
     * @param article an article; a blank one counts as one paragraph
     * @return its layout
     */
    public static Layout of(Article article) {
        List<Paragraph> paragraphs = article.paragraphs();
        if (paragraphs.size() <= 1) {
            return ONE_PARAGRAPH;
        }
        int blocks = paragraphs.getLast().block() + 1;
        return blocks == paragraphs.size() ? BLANK_LINES : blocks == 1 ? BARE_NEWLINES : BOTH;
    }

    /** {@return a phrase for messages, such as {@code blank lines}} */
    public String words() {
        return this == BOTH ? "blank lines and bare newlines" : field().replace('-', ' ');
    }

    /** {@return a name for machine-readable output, such as {@code blank-lines}} */
    public String field() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
