package org.parasift.classify.internal.text.markdown;

import org.jspecify.annotations.Nullable;

/**
 * Reads the targets that converters write against the specification: wrapped over lines, with spaces in the
 * destination, or with quotation marks in the title. A wrapped line may look like a new block, so such a target may
 * end in a later block. It never passes another {@code ](}, which keeps the time linear.
 */
final class LooseTargets {
    private LooseTargets() {}

    /** Reads a target, given the offset after its opening parenthesis. */
    static @Nullable Target read(Source source, int from, int end) {
        int start = source.skipWhitespace(from, end);
        boolean onlyTitle = start > from && source.has(start, end, '"');
        if (!onlyTitle && !Addresses.startsClearly(source, start, end)) {
            return null;
        }
        int title = -1;
        int depth = 0;
        for (int at = start; at < end && !isBoundary(source, at, end); at = source.step(at, end)) {
            char c = source.chars[at];
            if (c == '"' && title < 0 && Characters.isWhitespace(source.chars[at - 1])) {
                title = at;
                int close = closeAfterTitle(source, title, end);
                if (close >= 0) {
                    return target(source, start, title, close);
                }
            } else if (c == '(') {
                depth++;
            } else if (c == ')' && --depth < 0) {
                return target(source, start, at, at);
            }
        }
        return null;
    }

    /** Returns the offset of the first parenthesis that follows a quotation mark, or -1. */
    private static int closeAfterTitle(Source source, int title, int end) {
        boolean quoted = true;
        for (int at = title + 1; at < end && !startsTarget(source, at, end); at = source.step(at, end)) {
            if (source.chars[at] == '"') {
                if (source.has(at + 1, end, ')')) {
                    return at + 1;
                }
                quoted = !quoted;
            } else if (source.chars[at] == ')' && !quoted) {
                // the quotation belongs to the destination      (/share?text=a "b" c)
                break;
            }
        }
        return -1;
    }

    private static boolean isBoundary(Source source, int at, int end) {
        if (Characters.isLineBreak(source.chars[at])) {
            int next = source.skipSpaces(source.nextLine(at), end);
            return next >= end || Characters.isLineBreak(source.chars[next]);
        }
        return startsTarget(source, at, end);
    }

    private static boolean startsTarget(Source source, int at, int end) {
        // An escaped bracket needs no check, because it starts no scan.
        return source.chars[at] == ']' && source.has(at + 1, end, '(');
    }

    private static Target target(Source source, int start, int destinationEnd, int close) {
        return new Target(close + 1, source.unwrapped(start, source.trimEnd(start, destinationEnd)), -1);
    }
}
