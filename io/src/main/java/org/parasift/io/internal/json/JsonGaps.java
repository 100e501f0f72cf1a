package org.parasift.io.internal.json;

/** Finds the tokens in the text between the records of a JSON file: brackets, commas, keys, other values and comments. */
public final class JsonGaps {
    private JsonGaps() {}

    /** Returns the end of the string, comment or whitespace that begins at an offset, or else of its one char. */
    public static int tokenEnd(String text, int start) {
        char first = text.charAt(start);
        if (first == '"') {
            int at = start + 1;
            while (at < text.length() && text.charAt(at) != '"') {
                at += text.charAt(at) == '\\' ? 2 : 1;
            }
            return Math.min(text.length(), at + 1);
        }
        if (isComment(first)) {
            boolean isBlock = text.startsWith("/*", start);
            String closing = isBlock ? "*/" : "\n";
            int end = text.indexOf(closing, start + (isBlock ? 2 : 1));
            return end < 0 ? text.length() : end + closing.length();
        }
        return Math.max(start + 1, whitespaceEnd(text, start));
    }

    public static int whitespaceEnd(String text, int start) {
        int end = start;
        while (end < text.length() && text.charAt(end) <= ' ') {
            end++;
        }
        return end;
    }

    /** Returns whether the token that begins with a char is whitespace, a byte order mark or a comment. */
    public static boolean isIgnored(char first) {
        return first <= ' ' || first == '\uFEFF' || isComment(first);
    }

    /** A Markdown code fence counts as a comment. */
    private static boolean isComment(char first) {
        return first == '#' || first == '/' || first == '`';
    }

    /** Returns the offset of the last token that is not {@linkplain #isIgnored ignored} if it begins with a char, or else -1. */
    public static int lastTokenIf(String text, char first) {
        int last = -1;
        for (int at = 0; at < text.length(); at = tokenEnd(text, at)) {
            last = isIgnored(text.charAt(at)) ? last : at;
        }
        return last >= 0 && text.charAt(last) == first ? last : -1;
    }

    /** Removes the comma at an offset. Comments after it stay, but whitespace alone goes with it. */
    public static String withoutComma(String text, int comma) {
        String after = text.substring(comma + 1);
        return text.substring(0, comma) + (after.isBlank() ? "" : after);
    }

    /** Returns whether the text ends inside a comment, which would swallow a value on the same line. */
    public static boolean endsInLineComment(String text) {
        int last = 0;
        for (int at = 0; at < text.length(); at = tokenEnd(text, at)) {
            last = at;
        }
        return !text.isEmpty() && isComment(text.charAt(last)) && !text.startsWith("/*", last) && !text.endsWith("\n");
    }
}
