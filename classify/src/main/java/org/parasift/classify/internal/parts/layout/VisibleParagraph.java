package org.parasift.classify.internal.parts.layout;

import java.util.List;
import org.parasift.text.Paragraph;

/**
 * Lines that are read as one paragraph. It becomes one unit, or several if it is divided.
 *
 * @param lines the lines, in order
 * @param visible their text without Markdown syntax, which is not empty unless the whole article is
 */
record VisibleParagraph(List<Paragraph> lines, MappedText visible, Kind kind) {
    /** The role of a paragraph, as its syntax shows it. */
    enum Kind {
        TEXT,
        /** A block quote. */
        QUOTATION,
        /** A heading of level one. */
        TITLE,
        SUBHEADING,
        TABLE,
        CODE;

        /** Returns whether a paragraph of this kind may be joined with others or divided. */
        boolean isProse() {
            return this == TEXT || this == QUOTATION;
        }
    }

    /** Joins some paragraphs into one of a given kind. */
    static VisibleParagraph join(List<VisibleParagraph> parts, Kind kind) {
        return new VisibleParagraph(
                parts.stream().flatMap(part -> part.lines.stream()).toList(),
                MappedText.join(parts.stream().map(VisibleParagraph::visible).toList()),
                kind);
    }

    String text() {
        return visible.text();
    }

    Paragraph firstLine() {
        return lines.getFirst();
    }

    /** Returns the offset of the first line in the source. */
    int start() {
        return firstLine().start();
    }

    /** Returns the end of the last line in the source, exclusive. */
    int end() {
        return lines.getLast().end();
    }

    VisibleParagraph with(MappedText other) {
        return new VisibleParagraph(lines, other, kind);
    }
}
