package org.parasift.text;

/** Recognizes whitespace, line terminators and invisible characters. */
final class WhiteSpace {
    private static final char NEXT_LINE = '\u0085';

    private WhiteSpace() {}

    /** Tests for vertical tab, form feed, next line, line separator and paragraph separator. */
    static boolean isRareLineEnd(char c) {
        return c == '\u000B' || c == '\f' || c == NEXT_LINE || c == '\u2028' || c == '\u2029';
    }

    /** Tests for any whitespace, including no-break spaces, and for invisible characters. */
    static boolean isBlank(char c) {
        return c <= ' ' || (c >= NEXT_LINE && (Character.isSpaceChar(c) || isInvisible(c)));
    }

    /** Tests for soft hyphens, directional marks, joiners, zero-width spaces and the byte order mark. */
    private static boolean isInvisible(char c) {
        return c == NEXT_LINE
                || c == '\u00AD'
                || c == '\u034F'
                || c == '\u061C'
                || c == '\u180E'
                || (c >= '\u200B' && c <= '\u200F')
                || (c >= '\u202A' && c <= '\u202E')
                || (c >= '\u2060' && c <= '\u206F')
                || c == '\uFEFF';
    }

    /** Returns the offset of the first non-blank character in a range, or {@code end}. */
    static int skip(CharSequence text, int start, int end) {
        int first = start;
        while (first < end && isBlank(text.charAt(first))) {
            first++;
        }
        return first;
    }

    /** Returns the offset after the last non-blank character in a range, or {@code start}. */
    static int skipBack(CharSequence text, int start, int end) {
        int last = end;
        while (last > start && isBlank(text.charAt(last - 1))) {
            last--;
        }
        return last;
    }

    /** Removes leading and trailing blank characters. */
    static String trim(String text) {
        int start = skip(text, 0, text.length());
        return text.substring(start, skipBack(text, start, text.length()));
    }
}
