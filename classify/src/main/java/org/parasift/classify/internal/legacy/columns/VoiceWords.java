package org.parasift.classify.internal.legacy.columns;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** Counts pronouns outside quotations, and the quotations and verbs of reported speech. Not thread-safe. */
final class VoiceWords {
    /*
     * A loop over words mispredicts a branch at the end of nearly every one. This one packs the letters since the last
     * other character into a long, one byte each, and branches only if that value passes a filter of the wanted words.
     */
    static final int I = 0;
    static final int WE = 1;
    static final int YOU = 2;
    static final int REPORTED = 3;
    static final int KINDS = 4;

    private static final String[] WORDS_BY_KIND = {"i my me", "we our us", "you your", "said says told added"};
    private static final String DOUBLE_QUOTES = "\"“”";
    private static final String SINGLE_QUOTES = "'‘’";

    /** The code of all accented Latin letters. An ASCII letter is its own code, and other characters have 0. */
    private static final byte ACCENTED = 0x7F;

    /** A quotation mark has only the sign bit, so that it otherwise acts as 0. */
    private static final byte QUOTE = Byte.MIN_VALUE;

    /** The code of each character. The last entry stands for all higher ones. */
    private static final byte[] CODES = new byte['”' + 2];

    /** The kind of each word, by its packed letters followed by a zero byte. */
    private static final Map<Long, Integer> KIND_OF = new HashMap<>();

    private static final int FILTER_BITS = 13;
    private static final boolean[] FILTER = new boolean[1 << FILTER_BITS];

    static {
        for (char c = 'a'; c <= 'z'; c++) {
            CODES[c] = (byte) c;
            CODES[Character.toUpperCase(c)] = (byte) Character.toUpperCase(c);
        }
        Arrays.fill(CODES, 0xC0, 0x250, ACCENTED);
        for (char c : (DOUBLE_QUOTES + SINGLE_QUOTES).toCharArray()) {
            CODES[c] = QUOTE;
        }
        for (int kind = 0; kind < KINDS; kind++) {
            for (String word : WORDS_BY_KIND[kind].split(" ", -1)) {
                // Only the first letter may differ in case, so that "US" is not a pronoun.
                define(word, kind);
                define(Character.toUpperCase(word.charAt(0)) + word.substring(1), kind);
            }
        }
    }

    private char[] chars = {};

    private static void define(String word, int kind) {
        long packed = 0;
        for (int i = 0; i < word.length(); i++) {
            packed = (packed | word.charAt(i)) << Byte.SIZE;
        }
        KIND_OF.put(packed, kind);
        FILTER[slot(packed)] = true;
    }

    private static int slot(long packed) {
        return (int) ((packed * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - FILTER_BITS));
    }

    /** Adds the counts of a text to the {@link #KINDS} elements from {@code at}. */
    void count(String text, int[] counts, int at) {
        int length = text.length();
        if (chars.length <= length) {
            chars = new char[2 * length + 1];
        }
        char[] buffer = chars;
        text.getChars(0, length, buffer, 0);
        buffer[length] = ' ';
        boolean quoted = false;
        long word = 0;
        for (int i = 0; i <= length; i++) {
            int code = CODES[Math.min(buffer[i], CODES.length - 1)];
            int letter = code & ACCENTED;
            long packed = word << Byte.SIZE | letter;
            word = packed & (-letter >> 31); // 0 unless this is a letter
            if (FILTER[slot(packed)] && !quoted) {
                countWord(packed, counts, at);
            }
            if (code == QUOTE) {
                quoted = isQuotedAfter(buffer, i, quoted);
                counts[at + REPORTED] += quoted && DOUBLE_QUOTES.indexOf(buffer[i]) >= 0 ? 1 : 0;
            }
        }
    }

    private static void countWord(long packed, int[] counts, int at) {
        Integer kind = KIND_OF.get(packed);
        if (kind != null) {
            counts[at + kind]++;
        }
    }

    private static boolean isQuotedAfter(char[] text, int mark, boolean quoted) {
        char c = text[mark];
        if (DOUBLE_QUOTES.indexOf(c) >= 0) {
            return c == '"' ? !quoted : c == '“';
        }
        // Single marks quote only at the edge of a word: elsewhere they are apostrophes.
        return mark == 0 || text[mark - 1] == ' ' || (quoted && Character.isLetter(text[mark - 1]));
    }
}
