package org.parasift.classify.internal.parts.language;

import java.nio.charset.Charset;

/**
 * Detects text that was decoded with the wrong charset. A few garbled names or quotation marks do not count, because the
 * models can still read such a text. Thread-safe.
 */
public final class Mojibake {
    /** Fewer characters outside ASCII are no evidence. */
    private static final int MIN_CHARACTERS = 8;

    /** Text with one numeric character reference in fewer characters than this consists mostly of them. */
    private static final int REFERENCE_SPACING = 14;

    /** The highest character in the single-byte charsets below, the trademark sign. */
    private static final char MAX_CHARACTER = '\u2122';

    /** For each character, the byte that it stands for, or 0. Windows-1252 also covers Latin-1. */
    private static final byte[][] CHARSETS = {bytesOf("windows-1252"), bytesOf("windows-1251")};

    private Mojibake() {}

    private static byte[] bytesOf(String charset) {
        byte[] bytes = new byte[MAX_CHARACTER + 1];
        for (int b = 0x80; b <= 0xFF; b++) {
            char decoded = new String(new byte[] {(byte) b}, Charset.forName(charset)).charAt(0);
            if (decoded <= MAX_CHARACTER) {
                bytes[decoded] = (byte) b;
            }
            if (b < 0xA0) {
                bytes[b] = (byte) b; // many decoders map these bytes to control characters
            }
        }
        return bytes;
    }

    /**
     * Returns whether a text is garbled.
     *
     * @param minFraction the fraction of characters that must be parts of UTF-8 letters
     */
    public static boolean isGarbled(char[] text, int from, int to, double minFraction) {
        int beyondAscii = 0;
        int references = 0;
        for (int i = from; i < to; i++) {
            beyondAscii += text[i] >= 0x80 ? 1 : 0;
            references += text[i] == '#' && i > from && text[i - 1] == '&' ? 1 : 0;
        }
        if (references >= MIN_CHARACTERS && references > (to - from) / REFERENCE_SPACING) {
            return true;
        }
        int needed = Math.max(MIN_CHARACTERS, (int) (minFraction * (to - from)));
        if (beyondAscii < needed) {
            return false;
        }
        for (byte[] charset : CHARSETS) {
            // Correct text forms a UTF-8 sequence now and then, as in "Fuß“", but not with most of its accents.
            if (charactersInUtf8Letters(text, from, to, charset) >= Math.max(needed, beyondAscii / 3)) {
                return true;
            }
        }
        return isMisreadLegacyCharset(text, from, to);
    }

    private static int charactersInUtf8Letters(char[] text, int from, int to, byte[] charset) {
        int count = 0;
        for (int i = from; i < to; i++) {
            int length = letterLength(byteOf(text[i], charset));
            int found = 1;
            while (found < length && i + found < to && (byteOf(text[i + found], charset) & 0xC0) == 0x80) {
                found++;
            }
            count += found == length ? length : 0;
        }
        return count;
    }

    /** Returns the length of the UTF-8 letter that a byte starts, or 0. The bytes C2 and E2 start punctuation. */
    private static int letterLength(int lead) {
        if (lead >= 0xC3 && lead <= 0xDF) {
            return 2;
        }
        return lead >= 0xE0 && lead <= 0xEE && lead != 0xE2 ? 3 : 0;
    }

    private static int byteOf(char c, byte[] charset) {
        return c <= MAX_CHARACTER ? charset[c] & 0xFF : 0;
    }

    /** Read as Latin-1, another script consists of accented letters and symbols. Read as UTF-8, it consists of U+FFFD. */
    private static boolean isMisreadLegacyCharset(char[] text, int from, int to) {
        int visible = 0;
        int suspect = 0;
        int symbols = 0;
        for (int i = from; i < to; i++) {
            char c = text[i];
            visible += c > ' ' ? 1 : 0;
            suspect += (c >= 0xC0 && c <= 0xFF) || c == '\uFFFD' ? 1 : 0;
            int original = byteOf(c, CHARSETS[0]);
            symbols += original >= 0x80 && original < 0xC0 ? 1 : 0;
        }
        // Symbols alone may be a row of dashes or bullets.
        return 2 * (suspect + symbols) > visible && 10 * suspect > visible;
    }
}
