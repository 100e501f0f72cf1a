package org.parasift.classify.internal.text;

import java.text.Normalizer;
import java.util.BitSet;

/**
 * Reads styled letters as plain ones: Unicode's mathematical alphabets, such as bold and script, and full-width, enclosed
 * and small capital letters. The ranges are fixed, and Unicode never changes how they normalize, so every JDK gives the
 * same result.
 *
 * <p>Some of these characters are ordinary elsewhere. Full-width forms stay in Chinese, Japanese and Korean text. An
 * enclosed letter is a symbol, such as a copyright sign, and a small capital is a phonetic sign, unless another follows it.
 */
public final class StyledLetters {
    /** The letters that the mathematical alphabets lack, because Unicode already had them. */
    private static final String LETTERLIKE = "ℂℊℋℌℍℎℐℑℒℕℙℚℛℜℝℤℨℬℭℯℰℱℳℴ";

    /** From a to z. Unicode has no small capital x. */
    private static final String SMALL_CAPITALS = "ᴀʙᴄᴅᴇꜰɢʜɪᴊᴋʟᴍɴᴏᴘꞯʀꜱᴛᴜᴠᴡxʏᴢ";

    /** The first letters of the enclosed alphabets for which Unicode defines no single plain letter. */
    private static final int[] ENCLOSED_ALPHABETS = {0x249C, 0x1F110, 0x1F150, 0x1F170};

    private static final int ALPHABET = 26;
    private static final char EMOJI_STYLE = '\uFE0F';
    private static final char WIDE_SPACE = '\u3000';

    /** A text counts as Chinese, Japanese or Korean if one in this many characters is. */
    private static final int EAST_ASIAN_RATIO = 20;

    /** The first UTF-16 units of the styled letters and digits. */
    private static final boolean[] STARTS = new boolean[Character.MAX_VALUE + 1];

    static {
        BitSet starts = new BitSet();
        starts.set('①', '⓪' + 1);
        starts.set('０', 'ｚ' + 1);
        (LETTERLIKE + SMALL_CAPITALS).chars().filter(c -> c != 'x').forEach(starts::set);
        starts.set(Character.highSurrogate(0x1D400));
        starts.set(Character.highSurrogate(0x1F110));
        starts.stream().forEach(c -> STARTS[c] = true);
    }

    private StyledLetters() {}

    /** Receives the characters of a plain text. */
    public interface Sink {
        /** Takes a character, and the index of the styled text at which its original starts. */
        void accept(char c, int index);
    }

    /** Returns false if a range certainly has no styled letters. */
    public static boolean mayOccur(char[] chars, int from, int to) {
        for (int at = from; at < to; at++) {
            if (STARTS[chars[at]]) {
                return true;
            }
        }
        return false;
    }

    /** Returns a text with plain letters. That is the same object if it is not styled. */
    public static String plain(String text) {
        if (!mayOccur(text.toCharArray(), 0, text.length())) {
            return text;
        }
        boolean keepsFullWidth = isEastAsian(text);
        if (!isStyled(text, keepsFullWidth)) {
            return text;
        }
        StringBuilder plain = new StringBuilder(text.length());
        read(text, keepsFullWidth, (c, index) -> plain.append(c));
        return plain.toString();
    }

    /** Returns whether a text is written in a language that uses full-width forms. */
    public static boolean isEastAsian(String text) {
        long letters = text.chars()
                .filter(c -> isIn(c, 0x3040, 0x9FFF) || isIn(c, 0xAC00, 0xD7A3) || isIn(c, 0xFF66, 0xFF9F))
                .count();
        return letters > 0 && EAST_ASIAN_RATIO * letters >= text.length();
    }

    /** Returns whether a text has styled words or numbers, and not only symbols. */
    public static boolean isStyled(String text, boolean keepsFullWidth) {
        boolean followsSign = false;
        for (int at = 0, c; at < text.length(); at += Character.charCount(c)) {
            c = text.codePointAt(at);
            boolean isSign = plainSign(c) != c && !isCircledDigit(c);
            if (isMathematical(c) || (!keepsFullWidth && isFullWidthLetterOrDigit(c)) || (isSign && followsSign)) {
                return true;
            }
            followsSign = isSign || (followsSign && c == EMOJI_STYLE);
        }
        return false;
    }

    /** Reads a text that {@link #isStyled}. */
    public static void read(String text, boolean keepsFullWidth, Sink sink) {
        boolean followsStyled = false;
        for (int at = 0, c; at < text.length(); at += Character.charCount(c)) {
            c = text.codePointAt(at);
            int plain = isMathematical(c) || (!keepsFullWidth && isFullWidth(c)) ? normalized(c) : plainSign(c);
            if (plain != c) {
                sink.accept((char) plain, at);
            } else if (c != EMOJI_STYLE || !followsStyled) {
                for (int i = at; i < at + Character.charCount(c); i++) {
                    sink.accept(text.charAt(i), i);
                }
            }
            followsStyled = plain != c;
        }
    }

    private static boolean isMathematical(int c) {
        return isIn(c, 0x1D400, 0x1D7FF);
    }

    private static boolean isFullWidth(int c) {
        return isIn(c, '！', '～') || c == WIDE_SPACE;
    }

    private static boolean isFullWidthLetterOrDigit(int c) {
        return isIn(c, '０', '９') || isIn(c, 'Ａ', 'Ｚ') || isIn(c, 'ａ', 'ｚ');
    }

    private static boolean isCircledDigit(int c) {
        return isIn(c, '①', '⑨') || c == '⓪';
    }

    /** Returns the plain form of a character that may also be a symbol. Any other is returned as it is. */
    private static int plainSign(int c) {
        if (c < 'ɢ') {
            return c;
        }
        if (isCircledDigit(c) || isIn(c, 'Ⓐ', 'ⓩ') || isIn(c, 0x1F130, 0x1F149) || LETTERLIKE.indexOf(c) >= 0) {
            return normalized(c);
        }
        for (int first : ENCLOSED_ALPHABETS) {
            if (isIn(c, first, first + ALPHABET - 1)) {
                return (Character.isBmpCodePoint(first) ? 'a' : 'A') + c - first;
            }
        }
        int letter = SMALL_CAPITALS.indexOf(c);
        return letter < 0 ? c : 'a' + letter;
    }

    /** Each character of the ranges has one plain character, or is unassigned and stays. */
    private static int normalized(int c) {
        return Normalizer.normalize(Character.toString(c), Normalizer.Form.NFKC).codePointAt(0);
    }

    private static boolean isIn(int c, int first, int last) {
        return c >= first && c <= last;
    }
}
