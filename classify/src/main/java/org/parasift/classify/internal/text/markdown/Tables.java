package org.parasift.classify.internal.text.markdown;

/** Recognizes the rows and cells of GFM tables. */
final class Tables {
    private Tables() {}

    /**
     * Returns whether the line is the delimiter row for the header in the given range. html2text wraps long headers, so
     * a lenient reader accepts a row with {@code ---} whatever the number of cells above it.
     */
    static boolean isDelimiterRow(Source source, Line line, int headerStart, int headerEnd) {
        int end = line.end();
        boolean hasBar = line.first() == '|';
        int at = hasBar ? source.skipSpaces(line.position() + 1, end) : line.position();
        int columns = 0;
        while (at < end) {
            int dashes = source.has(at, end, ':') ? at + 1 : at;
            at = source.skipRun(dashes, end, '-');
            if (at == dashes) {
                return false;
            }
            columns++;
            at = source.skipSpaces(source.has(at, end, ':') ? at + 1 : at, end);
            if (source.has(at, end, '|')) {
                hasBar = true;
                at = source.skipSpaces(at + 1, end);
            } else if (at < end) {
                return false;
            }
        }
        if (!hasBar || columns == 0) {
            return false;
        }
        return (source.lenient && source.text.substring(line.position(), end).contains("---"))
                || columns == cells(source, headerStart, source.trimEnd(headerStart, headerEnd));
    }

    /** Returns whether a non-blank line has a cell. A lone bar has none, and ends the table. */
    static boolean isRow(Source source, Line line) {
        return line.first() != '|' || source.skipSpaces(line.position() + 1, line.end()) < line.end();
    }

    private static int cells(Source source, int start, int end) {
        int cells = 0;
        int at = source.has(start, end, '|') ? start + 1 : start;
        while (at < end) {
            cells++;
            at = cellEnd(source, at, end) + 1;
        }
        return cells;
    }

    /**
     * Returns the offset of the next line break or unescaped bar, or {@code end}. Cells are split before inlines are read,
     * so any backslash escapes a bar, even one that is itself escaped or in a code span.
     */
    static int cellEnd(Source source, int from, int end) {
        int at = from;
        while (at < end && source.chars[at] != '|' && !Characters.isLineBreak(source.chars[at])) {
            at += isEscapedBar(source, at, end) ? 2 : 1;
        }
        return at;
    }

    /** Hides the backslashes that escape the bars in a cell. */
    static void hideEscapes(Source source, int start, int end) {
        for (int at = start; at < end; at++) {
            if (isEscapedBar(source, at, end)) {
                source.syntax.set(at);
            }
        }
    }

    private static boolean isEscapedBar(Source source, int at, int end) {
        return source.chars[at] == '\\' && source.has(at + 1, end, '|');
    }
}
