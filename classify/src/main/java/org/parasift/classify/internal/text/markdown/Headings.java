package org.parasift.classify.internal.text.markdown;

/** Recognizes the lines of headings, and the thematic breaks that resemble their underlines. */
final class Headings {
    private static final int MAX_LEVEL = 6;
    private static final int MIN_BREAK_MARKERS = 3;

    private Headings() {}

    /** Returns the level of the ATX heading that starts at {@code start}, or 0. */
    static int level(Source source, int start, int end) {
        int runEnd = source.skipRun(start, end, '#');
        boolean separated = runEnd == end || Characters.isSpace(source.chars[runEnd]);
        return separated && runEnd - start <= MAX_LEVEL ? runEnd - start : 0;
    }

    /** Hides the opening and closing sequences of an ATX heading. */
    static void hideMarks(Source source, int start, int end, int level) {
        int content = source.skipSpaces(start + level, end);
        source.hide(start, content);
        int closing = source.trimEnd(content, end);
        while (closing > content && source.chars[closing - 1] == '#') {
            closing--;
        }
        if (source.has(closing, end, '#') && Characters.isSpace(source.chars[closing - 1])) {
            source.hide(source.trimEnd(content, closing), end);
        }
    }

    /** Returns the level that the line gives as a setext underline, or 0. */
    static int underlineLevel(Source source, Line line) {
        char marker = line.first();
        if (marker != '=' && marker != '-') {
            return 0;
        }
        int runEnd = source.skipRun(line.position(), line.end(), marker);
        if (source.skipSpaces(runEnd, line.end()) < line.end()) {
            return 0;
        }
        return marker == '=' ? 1 : 2;
    }

    static boolean isThematicBreak(Source source, Line line) {
        char marker = line.first();
        if (marker != '-' && marker != '*' && marker != '_') {
            return false;
        }
        int markers = 0;
        int at = line.position();
        while (source.has(at, line.end(), marker)) {
            markers++;
            at = source.skipSpaces(at + 1, line.end());
        }
        return at == line.end() && markers >= MIN_BREAK_MARKERS;
    }
}
