package org.parasift.classify.internal.text;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Decodes the HTML entities that scrapers leave in plain text, also if they were escaped repeatedly. Thread-safe. */
public final class Entities {
    /** Requires the semicolon, because {@code ?a=1&copy=2} is an address. Only a no-break space often lacks it. */
    private static final Pattern ENTITY = Pattern.compile("&(?<escapes>(?:amp;|#0?38;){0,4})"
            + "(?:#(?<decimal>[0-9]{1,7});|#[xX](?<hex>\\p{XDigit}{1,6});|(?<name>\\p{Alnum}{2,24});|(?<space>nbsp))?");

    private static final int NONE = -1;

    /** The names of HTML 4, and those of HTML 5 for punctuation and Latin and Cyrillic letters. Loaded on first use. */
    private static final class Names {
        static final Map<String, Integer> CODE_POINTS = Arrays.stream(
                        Resources.text(Entities.class, "entities.txt").strip().split("\\s+", -1))
                .map(entry -> entry.split("=", -1))
                .collect(Collectors.toUnmodifiableMap(entry -> entry[0], entry -> Integer.parseInt(entry[1], 16)));
    }

    /** Receives decoded text. */
    public interface Sink {
        /** Takes a character, and the index at which it or its entity starts. */
        void append(char c, int index);
    }

    private Entities() {}

    /** Returns a text with its entities decoded. It is shorter if it had any. */
    public static String decode(String text) {
        if (text.indexOf('&') < 0) {
            return text;
        }
        StringBuilder decoded = new StringBuilder(text.length());
        decode(text, (c, index) -> decoded.append(c));
        return decoded.toString();
    }

    /** Decodes a text. An invalid entity stays as it is, and an encoded line break becomes a space. */
    public static void decode(String text, Sink sink) {
        Matcher entity = ENTITY.matcher(text);
        for (int at = 0, next; at < text.length(); at = next) {
            if (text.charAt(at) == '&' && entity.region(at, text.length()).lookingAt()) {
                int codePoint = readable(codePoint(entity));
                for (char c : Character.toChars(codePoint == NONE ? '&' : codePoint)) {
                    sink.append(c, at);
                }
                next = codePoint == NONE ? entity.end("escapes") : entity.end();
            } else {
                sink.append(text.charAt(at), at);
                next = at + 1;
            }
        }
    }

    private static int codePoint(Matcher entity) {
        if (entity.group("decimal") != null) {
            return Integer.parseInt(entity.group("decimal"));
        }
        if (entity.group("hex") != null) {
            return Integer.parseInt(entity.group("hex"), 16);
        }
        if (entity.group("name") != null) {
            return Names.CODE_POINTS.getOrDefault(entity.group("name"), NONE);
        }
        return entity.group("space") != null ? '\u00A0' : NONE;
    }

    private static int readable(int codePoint) {
        if (codePoint <= 0 || codePoint > Character.MAX_CODE_POINT) {
            return NONE;
        }
        if (codePoint >= 0x80 && codePoint < 0xA0) { // as in browsers: &#146; is an apostrophe
            return new String(new byte[] {(byte) codePoint}, Charset.forName("windows-1252")).charAt(0);
        }
        return switch (Character.getType(codePoint)) {
            case Character.SURROGATE -> NONE;
            case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> ' ';
            default -> codePoint;
        };
    }
}
