package org.parasift.train.io;

import java.nio.charset.StandardCharsets;

/**
 * Detects whether bytes that are not UTF-8 look like windows-1252, which Western spreadsheets and editors write. Text in other
 * charsets decodes to patterns that no Western European language has:
 *
 * <pre>
 * Cyrillic, Greek, Chinese …   three letters beyond ASCII in a row, or more such letters than others
 * Polish, DOS, old Macintosh   a sign or a capital within a word: pi³ka, caf‚s, cafŽ
 * damaged UTF-8, no text        some of it is UTF-8 still, or a byte is no letter anywhere
 * </pre>
 */
final class WesternText {
    private static final int LONGEST_RUN = 2;

    /** Symbols that occur within words: apostrophes, dashes, the ellipsis, and invisible spaces and hyphens. */
    private static final String WITHIN_WORDS = "\u2018\u2019\u2013\u2014\u2026\u00A0\u00AD\u00B4\u00B7";

    private WesternText() {}

    static boolean isLikely(byte[] bytes, int from, int to) {
        String text = new String(bytes, from, to - from, Charsets.WINDOWS_1252);
        int run = 0;
        long letters = 0;
        long ascii = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == 0) {
                return false;
            }
            if (c < 0x80) {
                ascii += Character.isLetter(c) ? 1 : 0;
                run = 0;
                continue;
            }
            boolean letter = Character.isLetter(c) && c != '\u00AA' && c != '\u00BA';
            run = letter ? run + 1 : 0;
            letters += letter ? 1 : 0;
            boolean escape = i > 1 && text.charAt(i - 2) == '\\'; // JSON writes a line feed as \n
            char before = i > 0 && !escape ? text.charAt(i - 1) : ' ';
            char after = i + 1 < text.length() ? text.charAt(i + 1) : ' ';
            boolean odd = letter
                    ? (Character.isUpperCase(c) && Character.isLowerCase(before))
                            || (c == '\u00FF' && !Character.isLetter(before) && !Character.isLetter(after))
                    : Character.isLetter(before) && Character.isLetter(after) && WITHIN_WORDS.indexOf(c) < 0;
            if (odd || run > LONGEST_RUN || c == '\uFFFD' || isUtf8(bytes, from + i, to)) {
                return false;
            }
        }
        return letters <= ascii;
    }

    /** Returns whether a valid multi-byte UTF-8 sequence begins here. */
    private static boolean isUtf8(byte[] bytes, int at, int to) {
        int length = Integer.numberOfLeadingZeros(~(bytes[at] << 24));
        if (length < 2 || length > 4 || at + length > to) {
            return false;
        }
        return new String(bytes, at, length, StandardCharsets.UTF_8).indexOf('\uFFFD') < 0;
    }
}
