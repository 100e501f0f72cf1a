package org.parasift.classify.internal.text.markdown;

/** A cursor that moves through the lines of a source, and through the container markers of each line. */
final class Line {
    private static final int TAB_STOP = 4;

    /** From this indentation on, a line cannot interrupt a paragraph, and is neither a fence nor an underline. */
    private static final int DEEP_INDENT = 4;

    private final Source source;
    private int nextLineFeed = -1;
    private int nextCarriageReturn = -1;

    private int position;
    private int end;
    private int column;

    /** The columns that containers have consumed, which may end inside a tab. */
    private int consumed;

    Line(Source source) {
        this.source = source;
    }

    void moveTo(int lineStart) {
        if (nextLineFeed < lineStart) {
            nextLineFeed = find('\n', lineStart);
        }
        if (nextCarriageReturn < lineStart) {
            nextCarriageReturn = find('\r', lineStart);
        }
        end = Math.min(nextLineFeed, nextCarriageReturn);
        position = lineStart;
        column = 0;
        consumeMarker(0);
    }

    private int find(char c, int from) {
        int at = source.text.indexOf(c, from);
        return at < 0 ? source.chars.length : at;
    }

    /** Returns the offset of the first character that is neither consumed nor indentation. */
    int position() {
        return position;
    }

    int end() {
        return end;
    }

    boolean isBlank() {
        return position == end;
    }

    /** Returns the character at the position, or a line feed if the rest is blank. */
    char first() {
        return isBlank() ? '\n' : source.chars[position];
    }

    /** Returns the columns between the last container and the position. */
    int indent() {
        return column - consumed;
    }

    boolean isDeeplyIndented() {
        return indent() >= DEEP_INDENT;
    }

    void consumeIndent(int columns) {
        consumed += columns;
    }

    /** Consumes the indentation and {@code length} characters. */
    void consumeMarker(int length) {
        position += length;
        column += length;
        consumed = column;
        while (position < end && Characters.isSpace(source.chars[position])) {
            column += source.chars[position] == '\t' ? TAB_STOP - column % TAB_STOP : 1;
            position++;
        }
    }
}
