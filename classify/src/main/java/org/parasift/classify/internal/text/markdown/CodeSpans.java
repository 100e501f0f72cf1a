package org.parasift.classify.internal.text.markdown;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads code spans. */
final class CodeSpans {
    private final Source source;
    private final List<Inline> inlines;

    /** The last run of each length up to {@code searchedEnd}, so that only one search in a block can fail slowly. */
    private final Map<Integer, Integer> lastRun = new HashMap<>();

    private int searchedEnd = -1;

    CodeSpans(Source source, List<Inline> inlines) {
        this.source = source;
        this.inlines = inlines;
    }

    /** Reads the backticks at {@code start}, and returns the offset after them or after the span that they open. */
    int read(int start, int end) {
        int content = source.skipRun(start, end, '`');
        int length = content - start;
        int close = findRun(length, content, end);
        if (close < 0) {
            return content;
        }
        boolean padded = isPadding(content) && isPadding(close - 1) && source.skipWhitespace(content, close) < close;
        int padding = padded ? 1 : 0;
        inlines.add(new Inline(Inline.Kind.CODE, start, close + length, content + padding, close - padding, "", -1));
        return close + length;
    }

    private int findRun(int length, int from, int end) {
        if (searchedEnd == end && lastRun.getOrDefault(length, -1) < from) {
            return -1;
        }
        int at = from;
        while (at < end) {
            int runEnd = source.skipRun(at, end, '`');
            if (runEnd - at == length) {
                return at;
            }
            if (runEnd > at) {
                lastRun.merge(runEnd - at, at, Math::max);
            }
            at = runEnd + 1;
        }
        searchedEnd = end;
        return -1;
    }

    private boolean isPadding(int at) {
        return source.chars[at] == ' ' || Characters.isLineBreak(source.chars[at]);
    }
}
