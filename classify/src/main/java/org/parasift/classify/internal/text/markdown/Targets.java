package org.parasift.classify.internal.text.markdown;

import org.jspecify.annotations.Nullable;

/** Reads destinations and titles by the specification. A method that returns an offset returns -1 for no match. */
final class Targets {
    /** Bounds how many failing scans can pass one character, since each starts at an opening parenthesis. */
    private static final int MAX_PARENTHESES = 32;

    private Targets() {}

    /** Reads {@code (destination "title")}, given the offset after the opening parenthesis. */
    static @Nullable Target read(Source source, int from, int end) {
        int start = source.skipWhitespace(from, end);
        int destinationEnd = destinationEnd(source, start, end);
        if (destinationEnd < 0) {
            return null;
        }
        int at = source.skipWhitespace(destinationEnd, end);
        int titleEnd = at > destinationEnd ? titleEnd(source, at, end) : -1;
        if (titleEnd >= 0) {
            at = source.skipWhitespace(titleEnd, end);
        }
        return source.has(at, end, ')') ? new Target(at + 1, destination(source, start, destinationEnd), -1) : null;
    }

    /** Returns the end of a destination, which may be empty. */
    static int destinationEnd(Source source, int start, int end) {
        if (source.has(start, end, '<')) {
            return delimitedEnd(source, start, end, '>', false);
        }
        int depth = 0;
        int at = start;
        while (at < end) {
            char c = source.chars[at];
            if (c <= ' ' || c == 0x7F || (c == ')' && depth == 0)) {
                break;
            }
            if (c == ')') {
                depth--;
            } else if (c == '(' && ++depth > MAX_PARENTHESES) {
                return -1;
            }
            at = source.step(at, end);
        }
        return depth == 0 ? at : -1;
    }

    static String destination(Source source, int start, int end) {
        return source.has(start, end, '<') ? source.unwrapped(start + 1, end - 1) : source.unwrapped(start, end);
    }

    static int titleEnd(Source source, int start, int end) {
        if (start == end) {
            return -1;
        }
        return switch (source.chars[start]) {
            case '"', '\'' -> delimitedEnd(source, start, end, source.chars[start], true);
            case '(' -> delimitedEnd(source, start, end, ')', true);
            default -> -1;
        };
    }

    /** Returns the offset after {@code closer}, unless the opener at {@code start} is repeated before it. */
    static int delimitedEnd(Source source, int start, int end, char closer, boolean multiline) {
        char opener = source.chars[start];
        for (int at = start + 1; at < end; at = source.step(at, end)) {
            char c = source.chars[at];
            if (c == closer) {
                return at + 1;
            }
            if (c == opener || (!multiline && Characters.isLineBreak(c))) {
                break;
            }
        }
        return -1;
    }
}
