package org.parasift.io.internal.word;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A paragraph of a Word file.
 *
 * @param text the visible text, which may be empty or have several lines
 * @param bookmarks the names of the bookmarks that start in it or directly before it
 * @param ruled whether a line is drawn in it
 * @param notes the paragraphs of the footnotes and endnotes that it refers to; none if it has no text
 */
public record WordParagraph(String text, List<String> bookmarks, boolean ruled, List<String> notes) {
    public WordParagraph {
        bookmarks = List.copyOf(bookmarks);
        notes = List.copyOf(notes);
    }

    /** Returns the text of paragraphs, each followed by its notes, with an empty line between them. */
    public static String join(List<WordParagraph> paragraphs) {
        return texts(paragraphs).map(text -> text + "\n").collect(Collectors.joining("\n"));
    }

    static Stream<String> texts(List<WordParagraph> paragraphs) {
        return paragraphs.stream()
                .filter(paragraph -> !paragraph.text.isEmpty())
                .flatMap(paragraph -> Stream.concat(Stream.of(paragraph.text), paragraph.notes.stream()));
    }
}
