package org.parasift.io.internal.markdown;

/** An element that gives its lines a form in Markdown. The {@code id} tells the elements of one page apart. */
sealed interface Container {
    record Quote(int id) implements Container {}

    record Heading(int id, int level) implements Container {}

    /** Preformatted text; the language may be empty. */
    record Code(int id, String language) implements Container {}

    record ItemList(int id) implements Container {}

    /** A list item; the number is {@link #BULLET} in an unordered list. */
    record Item(int id, int number) implements Container {
        static final int BULLET = -1;
    }

    record Table(int id) implements Container {}

    /** A table cell at the first row and column that it spans. */
    record Cell(int row, int column, boolean header) implements Container {}
}
