package org.parasift.classify.internal.text.markdown;

import java.util.regex.Pattern;

/** Finds YAML or TOML metadata at the start of a text. */
final class FrontMatter {
    private static final int DELIMITER_LENGTH = 3;
    private static final Pattern KEY =
            Pattern.compile("[\"']?[\\p{L}_][\\p{L}\\w.-]*+(?: [\\p{L}\\w]++)?+[\"']?[ \\t]*+[:=]");

    private FrontMatter() {}

    /** Returns the end of the closing line of the front matter that opens at {@code start}, or -1. */
    static int end(Source source, int start) {
        String delimiter = source.text.startsWith("+++", start) ? "+++" : "---";
        if (!isDelimiter(source, start, delimiter)) {
            return -1;
        }
        int length = source.chars.length;
        int first = source.nextLine(source.lineEnd(start, length));
        while (source.has(first, length, '#')) {
            first = source.nextLine(source.lineEnd(first, length));
        }
        if (!startsWithKey(source, first)) {
            return -1;
        }
        boolean afterBlank = false;
        int at = first;
        while (at < length) {
            int end = source.lineEnd(at, length);
            if (isDelimiter(source, at, delimiter) || (delimiter.equals("---") && isDelimiter(source, at, "..."))) {
                return end;
            }
            boolean blank = source.skipSpaces(at, end) == end;
            // paragraphs between two thematic breaks      --- ␊ Update: ... ␊ ␊ The council ... ␊ ---
            if (afterBlank && Character.isLetter(source.chars[at]) && !startsWithKey(source, at)) {
                return -1;
            }
            afterBlank = blank;
            at = source.nextLine(end);
        }
        return -1;
    }

    private static boolean isDelimiter(Source source, int lineStart, String delimiter) {
        if (!source.text.startsWith(delimiter, lineStart)) {
            return false;
        }
        int end = source.lineEnd(lineStart, source.chars.length);
        return source.skipSpaces(lineStart + DELIMITER_LENGTH, end) == end;
    }

    private static boolean startsWithKey(Source source, int lineStart) {
        return KEY.matcher(source.text).region(lineStart, source.chars.length).lookingAt();
    }
}
