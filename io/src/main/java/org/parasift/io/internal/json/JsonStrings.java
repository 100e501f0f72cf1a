package org.parasift.io.internal.json;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.IntStream;

/** Writes JSON strings. It copies the text between escapes in bulk, whereas Jackson copies each character. */
public final class JsonStrings {
    /** Jackson's escape for each character up to the backslash. */
    private static final String[] ESCAPES = IntStream.rangeClosed(0, '\\')
            .mapToObj(c -> new String(JsonStringEncoder.getInstance().quoteAsString(Character.toString(c))))
            .toArray(String[]::new);

    private static final char LAST_ASCII = 0x7F;

    private JsonStrings() {}

    /** Quotes a text. Unpaired surrogates are escaped too, because UTF-8 cannot encode them. */
    public static String quote(String text) {
        char[] chars = text.toCharArray();
        char[] json = new char[chars.length + chars.length / 8 + 2];
        json[0] = '"';
        int length = 1;
        for (int from = 0, to; from <= chars.length; from = to + 1) {
            to = nextEscape(chars, from);
            String after = to < chars.length ? escape(chars[to]) : "\"";
            int needed = length + to - from + after.length();
            if (needed > json.length) {
                json = Arrays.copyOf(json, Math.max(needed, json.length + json.length / 2));
            }
            System.arraycopy(chars, from, json, length, to - from);
            after.getChars(0, after.length(), json, needed - after.length());
            length = needed;
        }
        return new String(json, 0, length);
    }

    /** Quotes a text with the optional escapes of another string: those of slashes, and of everything beyond ASCII. */
    public static String quoteLike(String text, String literal) {
        String quoted = literal.contains("\\/") && !literal.contains("\\\\/")
                ? quote(text).replace("/", "\\/")
                : quote(text);
        if (!literal.contains("\\u") || !isAscii(literal)) {
            return quoted;
        }
        StringBuilder ascii = new StringBuilder(literal.length());
        int copied = 0;
        for (int at = 0; at < quoted.length(); at++) {
            if (quoted.charAt(at) > LAST_ASCII) {
                ascii.append(quoted, copied, at)
                        .append("\\u")
                        .append(HexFormat.of().toHexDigits(quoted.charAt(at)));
                copied = at + 1;
            }
        }
        return copied == 0
                ? quoted
                : ascii.append(quoted, copied, quoted.length()).toString();
    }

    private static boolean isAscii(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) > LAST_ASCII) {
                return false;
            }
        }
        return true;
    }

    /** Returns the offset of the next character that needs an escape, or the length. */
    private static int nextEscape(char[] chars, int from) {
        for (int at = from; at < chars.length; at++) {
            char c = chars[at];
            if (c < ' ' || c == '"' || c == '\\' || (Character.isSurrogate(c) && !isPaired(chars, at))) {
                return at;
            }
        }
        return chars.length;
    }

    private static boolean isPaired(char[] chars, int at) {
        return Character.isHighSurrogate(chars[at])
                ? at + 1 < chars.length && Character.isLowSurrogate(chars[at + 1])
                : at > 0 && Character.isHighSurrogate(chars[at - 1]);
    }

    private static String escape(char c) {
        return c < ESCAPES.length ? ESCAPES[c] : String.format(Locale.ROOT, "\\u%04X", (int) c);
    }
}
