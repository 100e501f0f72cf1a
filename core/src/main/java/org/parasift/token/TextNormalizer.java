package org.parasift.token;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Makes words that look the same compare equal by composing combining accents with their letters, as in NFC, and
 * removing invisible characters. A text with neither is unchanged even where NFC would change it, so its hashes do not
 * depend on this class.
 *
 * <p>It removes soft hyphens, directional marks and other Format characters; zero-width spaces, except before a script
 * written without spaces; and joiners between Latin, Greek, Cyrillic and Armenian letters.
 */
final class TextNormalizer {
    private static final char ZERO_WIDTH_SPACE = '\u200B';
    private static final char NON_JOINER = '\u200C';
    private static final char JOINER = '\u200D';
    private static final char GRAPHEME_JOINER = '\u034F';

    /** Scripts below this code point do not use joiners. */
    private static final char FIRST_JOINING_SCRIPT = '\u0590';

    private static final char FIRST_LEAD = '\u1100';
    private static final char FIRST_VOWEL = '\u1161';
    private static final char FIRST_TAIL = '\u11A8';
    private static final int LEADS = 19;
    private static final int VOWELS = 21;
    private static final int TAILS = 28;
    private static final char FIRST_SYLLABLE = '\uAC00';

    /** Flags the characters that may be removed or composed with the previous one. */
    private static final boolean[] MARK = new boolean[0x10000];

    static {
        for (int pair : Characters.PAIRS) {
            MARK[pair & 0xFFFF] |= pair != 0;
        }
        Arrays.fill(MARK, FIRST_VOWEL, FIRST_VOWEL + VOWELS, true);
        Arrays.fill(MARK, FIRST_TAIL, FIRST_TAIL + TAILS - 1, true);
        int format = WordClass.FORMAT.ordinal();
        char[] properties = Characters.BMP;
        for (int c = 0; c < properties.length; c++) {
            if ((properties[c] & Characters.CLASS_MASK) == format) {
                MARK[c] = true;
            }
        }
        for (char c : new char[] {GRAPHEME_JOINER, ZERO_WIDTH_SPACE, NON_JOINER, JOINER}) {
            MARK[c] = true;
        }
    }

    private TextNormalizer() {}

    /**
     * Normalizes a range in place and returns its new end.
     *
     * @param sources if not null, receives the original position of each remaining character and of the end
     */
    static int normalize(char[] chars, int start, int end, int @Nullable [] sources) {
        int to = firstMark(chars, start, end);
        if (to == end) {
            return end;
        }
        for (int i = start; sources != null && i < to; i++) {
            sources[i] = i;
        }
        int behindKept = to;
        for (int i = to; i < end; i++) {
            char c = chars[i];
            char before = to > start ? chars[to - 1] : '\n';
            if (MARK[c]) {
                char composed = compose(before, c);
                if (composed != 0) {
                    chars[to - 1] = composed;
                    behindKept = i + 1;
                    continue;
                }
                if (isInvisible(c, before, i + 1 < end ? chars[i + 1] : '\n')) {
                    continue;
                }
            }
            if (sources != null) {
                sources[to] = behindKept < i && isAttached(chars, i, end) ? behindKept : i;
            }
            behindKept = i + 1;
            chars[to++] = c;
        }
        if (sources != null) {
            sources[to] = end;
        }
        return to;
    }

    /** Tests whether a character was attached to the previous one before that was removed. */
    private static boolean isAttached(char[] chars, int at, int end) {
        int properties = Characters.properties(Character.codePointAt(chars, at, end));
        return WordClass.of(properties & Characters.CLASS_MASK).isSkipped();
    }

    /** Returns the offset of the first character that may be removed or composed, or {@code end}. */
    @SuppressWarnings("ShortCircuitBoolean") // one branch instead of four
    static int firstMark(char[] chars, int start, int end) {
        int i = start;
        // Four characters share one branch: 1.0% of the profile of cleaning news articles, against 1.5%.
        while (i < end - 3 && !(MARK[chars[i]] | MARK[chars[i + 1]] | MARK[chars[i + 2]] | MARK[chars[i + 3]])) {
            i += 4;
        }
        while (i < end && !MARK[chars[i]]) {
            i++;
        }
        return i;
    }

    static String normalize(String text) {
        char[] chars = text.toCharArray();
        int end = normalize(chars, 0, chars.length, null);
        return end == chars.length ? text : new String(chars, 0, end);
    }

    /** Returns the composition of two characters, or 0 if there is none. */
    private static char compose(char first, char second) {
        int lead = first - FIRST_LEAD;
        int vowel = second - FIRST_VOWEL;
        if (lead >= 0 && lead < LEADS && vowel >= 0 && vowel < VOWELS) {
            return (char) (FIRST_SYLLABLE + (lead * VOWELS + vowel) * TAILS);
        }
        int syllable = first - FIRST_SYLLABLE;
        int tail = second - FIRST_TAIL + 1;
        if (syllable >= 0 && syllable < LEADS * VOWELS * TAILS && syllable % TAILS == 0 && tail > 0 && tail < TAILS) {
            return (char) (first + tail);
        }
        return Characters.composed(first, second);
    }

    /** Tests whether a mark has no meaning between these two characters. */
    private static boolean isInvisible(char mark, char before, char behind) {
        if (mark == ZERO_WIDTH_SPACE) {
            return !isWithoutSpaces(behind);
        }
        if (mark == JOINER || mark == NON_JOINER) {
            return isUnjoinedLetter(before) && isUnjoinedLetter(behind);
        }
        // A character after a joiner belongs to an emoji, and removal must not create a surrogate pair.
        return isFormat(mark) && before != JOINER && !Character.isHighSurrogate(before);
    }

    private static boolean isFormat(char c) {
        return c == GRAPHEME_JOINER || wordClass(c) == WordClass.FORMAT;
    }

    /** Tests for a letter of a script written without spaces, such as Thai, Khmer or Chinese. */
    private static boolean isWithoutSpaces(char c) {
        int content = Characters.BMP[c] >>> Characters.CONTENT_SHIFT;
        return wordClass(c) == WordClass.KATAKANA
                || (wordClass(c) == WordClass.OTHER && KindFlags.isToken(content) == 1);
    }

    private static boolean isUnjoinedLetter(char c) {
        return c < FIRST_JOINING_SCRIPT && wordClass(c) == WordClass.ALETTER;
    }

    private static WordClass wordClass(char c) {
        return WordClass.of(Characters.BMP[c] & Characters.CLASS_MASK);
    }
}
