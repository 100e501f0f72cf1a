package org.parasift.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A text and its paragraphs. Paragraphs are offsets into the unmodified text, so every result can be traced to the
 * source. Immutable.
 *
 * @param id the name of the article in all output; it need not be unique
 * @param text the complete text
 * @param paragraphs the paragraphs in text order, without overlap, with {@code paragraphs.get(i).index() == i}; may be
 *     empty
 */
public record Article(String id, String text, List<Paragraph> paragraphs) {
    /**
     * Validates and copies the paragraphs.
     *
     * @param id the name of the article
     * @param text the complete text
     * @param paragraphs the paragraphs in text order
     * @throws IllegalArgumentException if a paragraph is out of order, outside the text, or empty but not the only one
     */
    public Article {
        Objects.requireNonNull(id, "id");
        paragraphs = List.copyOf(paragraphs);
        int end = 0;
        for (int i = 0; i < paragraphs.size(); i++) {
            Paragraph paragraph = paragraphs.get(i);
            boolean emptyAmongOthers = paragraph.length() == 0 && paragraphs.size() > 1;
            if (paragraph.index() != i
                    || paragraph.start() < end
                    || paragraph.end() > text.length()
                    || emptyAmongOthers) {
                throw new IllegalArgumentException("article " + id + ": " + paragraph + " at place " + i
                        + " of a text of " + text.length() + " chars");
            }
            end = paragraph.end();
        }
    }

    /**
     * Creates an article from text that is already split into paragraphs, such as the rows of a CSV file. Each
     * paragraph is trimmed and keeps its internal line breaks. The paragraphs are joined with line feeds and form one
     * block.
     *
     * @param id the name of the article
     * @param paragraphs the text of each paragraph
     * @return the article
     * @throws IllegalArgumentException if a paragraph is blank
     */
    public static Article of(String id, List<String> paragraphs) {
        List<String> texts = new ArrayList<>(paragraphs.size());
        List<Paragraph> found = new ArrayList<>(paragraphs.size());
        int start = 0;
        for (String paragraph : paragraphs) {
            String trimmed = WhiteSpace.trim(paragraph);
            if (trimmed.isEmpty()) {
                throw new IllegalArgumentException("article " + id + ": paragraph " + found.size() + " is blank");
            }
            found.add(new Paragraph(found.size(), 0, start, start + trimmed.length()));
            texts.add(trimmed);
            start += trimmed.length() + 1;
        }
        // Joining would copy a single text.
        return new Article(id, texts.size() == 1 ? texts.getFirst() : String.join("\n", texts), found);
    }

    /**
     * {@return the text of a paragraph}
     *
     * @param paragraph a paragraph of this article
     */
    public String text(Paragraph paragraph) {
        return text.substring(paragraph.start(), paragraph.end());
    }

    /**
     * {@return the text of the paragraph at an index}
     *
     * @param index the zero-based index
     */
    public String text(int index) {
        return text(paragraphs.get(index));
    }
}
