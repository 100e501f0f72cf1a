package org.parasift.io.internal.binary;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A paragraph of a Word file.
 *
 * @param text the visible text, which may be empty or have several lines
 * @param bookmarks the names of the bookmarks that start in it or directly before it
 * @param ruled whether a line is drawn in it
 */
public record WordParagraph(String text, List<String> bookmarks, boolean ruled) {
    public WordParagraph {
        bookmarks = List.copyOf(bookmarks);
    }

    /** Returns the text of paragraphs, with an empty line between them. */
    public static String join(List<WordParagraph> paragraphs) {
        return paragraphs.stream()
                .filter(paragraph -> !paragraph.text.isEmpty())
                .map(paragraph -> paragraph.text + "\n")
                .collect(Collectors.joining("\n"));
    }
}
