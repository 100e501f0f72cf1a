package org.parasift.classify.internal.text.markdown;

import java.util.BitSet;

/** The text being read and the syntax found in it so far. Every {@code end} is exclusive. */
final class Source {
    final String text;

    /**
     * A copy of the text in which the block pass overwrites quote markers with spaces. An inline that spans the lines of
     * a quote can then be read in place.
     */
    final char[] chars;

    final BitSet syntax = new BitSet();

    /** Whether the rules for plain text and for the faults of converters apply. */
    final boolean lenient;

    Source(String text, boolean lenient) {
        this.text = text;
        this.chars = text.toCharArray();
        this.lenient = lenient;
    }

    /** Marks a range as syntax, except for its line breaks. */
    void hide(int start, int end) {
        int from = start;
        while (from < end) {
            int to = lineEnd(from, end);
            syntax.set(from, to);
            from = to + 1;
        }
    }

    boolean has(int at, int end, char c) {
        return at < end && chars[at] == c;
    }

    /** Returns whether a backslash at {@code at} escapes the next character. */
    boolean isEscape(int at, int end) {
        return chars[at] == '\\' && at + 1 < end && Characters.isAsciiPunctuation(chars[at + 1]);
    }

    /** Returns the offset after the character at {@code at}, or after the escape that starts there. */
    int step(int at, int end) {
        return isEscape(at, end) ? at + 2 : at + 1;
    }

    int skipRun(int from, int end, char c) {
        int at = from;
        while (at < end && chars[at] == c) {
            at++;
        }
        return at;
    }

    /** Skips spaces and tabs. */
    int skipSpaces(int from, int end) {
        int at = from;
        while (at < end && Characters.isSpace(chars[at])) {
            at++;
        }
        return at;
    }

    /** Skips spaces, tabs and line breaks. */
    int skipWhitespace(int from, int end) {
        int at = from;
        while (at < end && Characters.isWhitespace(chars[at])) {
            at++;
        }
        return at;
    }

    /** Returns the end of a range without its trailing spaces, tabs and line breaks. */
    int trimEnd(int start, int end) {
        int at = end;
        while (at > start && Characters.isWhitespace(chars[at - 1])) {
            at--;
        }
        return at;
    }

    int lineEnd(int from, int end) {
        int at = from;
        while (at < end && !Characters.isLineBreak(chars[at])) {
            at++;
        }
        return at;
    }

    /** Returns the start of the line after the one that ends at {@code lineEnd}, or the end of the text. */
    int nextLine(int lineEnd) {
        return Math.min(chars.length, lineEnd + (text.startsWith("\r\n", lineEnd) ? 2 : 1));
    }

    /** Returns a range without its line breaks and the indentation after them. */
    String unwrapped(int start, int end) {
        if (lineEnd(start, end) == end) {
            return text.substring(start, end);
        }
        StringBuilder joined = new StringBuilder(end - start);
        int from = start;
        while (from < end) {
            int to = lineEnd(from, end);
            joined.append(chars, from, to - from);
            from = skipWhitespace(to, end);
        }
        return joined.toString();
    }
}
