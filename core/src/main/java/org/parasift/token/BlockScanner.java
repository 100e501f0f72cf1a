package org.parasift.token;

import static org.parasift.token.TextBuffer.EIGHT;

import java.util.Set;

/**
 * Finds plain words 64 characters at a time. The {@link ScanCode}s of a block form four bit masks that identify
 * letters, digits, whitespace, complex characters and word-internal punctuation. Words start and end where adjacent
 * bits differ, so a few bit operations find all of them. Hangul, quotes inside Hebrew words and combining marks take a
 * few more operations where they occur.
 *
 * <p>Each block ends at its last word start after whitespace, so no word spans two blocks. If the block contains a
 * complex character, it ends at the last such position before it and the state machine takes over.
 */
final class BlockScanner {
    /** Multiplying a byte by this constant repeats it eight times. */
    private static final long EACH = 0x0101010101010101L;

    /** Masks for the lower half of a long, and for its first and third quarter. */
    private static final long HALF = 0x00000000FFFFFFFFL;

    private static final long QUARTERS = 0x0000FFFF0000FFFFL;

    /** Kinds are written eight at a time; the excess is overwritten later. */
    private static final int ROWS_AHEAD = 8;

    private static final byte WORD = (byte) TokenKind.WORD.ordinal();
    private static final byte NUMBER = (byte) TokenKind.NUMBER.ordinal();
    private static final byte HANGUL = (byte) TokenKind.HANGUL.ordinal();
    private static final byte NONE = -1;

    private final boolean hyphens;
    private final boolean accents;
    private final boolean abbreviations;

    BlockScanner(Set<Tailoring> tailorings) {
        hyphens = tailorings.contains(Tailoring.HYPHEN);
        accents = tailorings.contains(Tailoring.ACCENT_APOSTROPHE);
        abbreviations = tailorings.contains(Tailoring.ABBREVIATION);
    }

    /**
     * Appends the tokens after the cut point {@code from}, with {@code shift} added to their offsets. {@link
     * WordHashes} adds the hashes later.
     *
     * @return {@code to}, or the cut point at which the state machine must continue
     */
    int scan(TextBuffer buffer, int from, int to, int shift, Tokens into) {
        char[] chars = buffer.chars;
        long[] scan = Characters.SCAN;
        into.reserve((to - from) / 2 + 1 + ROWS_AHEAD);
        int[] bounds = into.bounds;
        byte[] kinds = into.kinds;
        int row = into.size;
        int base = from;
        while (base < to) {
            long p = 0;
            long q = 0;
            long r = 0;
            long s = 0;
            int rest = to - base;
            if (rest <= 32) { // true for the end of half of all paragraphs; 4% faster in ScriptsBench
                for (int i = base; i < base + 16; i++) {
                    p = p >>> 1 | scan[chars[i]];
                    q = q >>> 1 | scan[chars[i + 16]];
                }
            } else {
                for (int i = base; i < base + 16; i++) {
                    p = p >>> 1 | scan[chars[i]];
                    q = q >>> 1 | scan[chars[i + 16]];
                    r = r >>> 1 | scan[chars[i + 32]];
                    s = s >>> 1 | scan[chars[i + 48]];
                }
            }
            // Each value holds four 16-bit masks. Combine them into four 64-bit masks.
            long evenAb = (p & HALF) | (r << 32);
            long oddAb = (q & HALF) | (s << 32);
            long evenCd = (p >>> 32) | (r & ~HALF);
            long oddCd = (q >>> 32) | (s & ~HALF);
            long a = (evenAb & QUARTERS) | (oddAb & QUARTERS) << 16;
            long b = (evenAb >>> 16 & QUARTERS) | (oddAb & ~QUARTERS);
            long c = (evenCd & QUARTERS) | (oddCd & QUARTERS) << 16;
            long d = (evenCd >>> 16 & QUARTERS) | (oddCd & ~QUARTERS);

            long inside = rest < 64 ? (1L << rest) - 1 : -1;
            long blank = ~(a | b | c | d);
            long letter = a & ~c & inside;
            long digit = b & ~c & inside;
            long word = letter | digit;
            long complex = 0;
            long hangul = 0;
            long otherLetters = 0;
            // Few blocks contain a connector, a mark, Hangul, Hebrew or a complex character.
            if ((((a & b) | ((a | b) & d)) & inside) != 0) {
                long special = word & d; // letters of Hangul and Hebrew, and marks
                long hebrew = special & ~a;
                letter = (letter & ~b) | special;
                digit &= ~(a | d);
                long quotes = among(hebrew << 1 & hebrew >>> 1 & blank, chars, base, '"');
                blank &= ~quotes;
                word |= quotes;
                complex = a & b & c & inside;
                // Also leave to the state machine: an apostrophe after Hebrew with no letter following it, and a mark
                // that does not follow a non-Hebrew letter.
                complex |= among(hebrew << 1 & ~(letter >>> 1) & inside, chars, base, '\'');
                complex |= special & a & b & ~((letter & ~hebrew) << 1);
                letter &= ~complex;
                hangul = special & ~b;
                otherLetters = letter & ~(special & a);
            }
            long joining = ~(a | b) & ((c & between(letter)) | (d & between(digit))); // don't, U.S, 3,000
            if (hyphens) {
                joining |= b & ~a & c & between(letter | digit) & ~between(digit); // US-led, B-52, not 3-2
            }
            if (accents) {
                long apostrophes = a & ~b & c & between(letter); // Iraq´s
                for (long left = apostrophes; left != 0; left &= left - 1) {
                    chars[base + Long.numberOfTrailingZeros(left)] = '\''; // its folded form
                }
                joining |= apostrophes;
            }
            word |= joining;
            int length = rest;
            if (rest >= 64 || complex != 0) {
                long cuts = word & blank << 1;
                cuts &= complex == 0 ? -1 : (complex & -complex) - 1;
                length = cuts == 0 ? 0 : 63 - Long.numberOfLeadingZeros(cuts);
                word &= (1L << length) - 1;
            }
            long edges = word ^ word << 1;
            long starts = edges & word;
            int first = row;
            row += Long.bitCount(starts);
            int origin = base + shift;
            // Write eight at a time and overwrite the excess later. A loop that stops at the last bit is
            // mispredicted in every block: 1087 MB/s on ASCII news, against 1266 MB/s with this one.
            for (int at = 2 * first; at < 2 * row; at += 8) {
                for (int i = 0; i < 8; i++) {
                    bounds[at + i] = origin + Long.numberOfTrailingZeros(edges);
                    edges &= edges - 1;
                }
            }
            for (int i = first; i < row; i += 8) {
                EIGHT.set(kinds, i, EACH * WORD);
            }
            boolean none = false;
            for (long others = starts & ~letter; others != 0; others &= others - 1) {
                int i = first + Long.bitCount(starts & (others ^ (others - 1))) - 1;
                long token = token(bounds, i, origin);
                kinds[i] = (letter & token) != 0 ? WORD : (digit & token) != 0 ? NUMBER : NONE; // 3rd, 3_000, __
                none |= kinds[i] < 0;
            }
            if (hangul != 0) {
                findHangul(into, first, row, origin, hangul, otherLetters);
            }
            if (abbreviations && joining != 0) {
                into.size = row;
                Abbreviations.include(chars, into, first, shift, to);
            }
            if (none) {
                row = into.dropRowsWithoutKind(first, row);
            }
            base += length;
            if (complex != 0 || length == 0) {
                break;
            }
        }
        into.size = row;
        return base;
    }

    /** Returns the positions whose two neighbours are both set in the mask. */
    private static long between(long chars) {
        return chars << 1 & chars >>> 1;
    }

    /** Returns the subset of the positions that hold a given character. */
    private static long among(long places, char[] chars, int base, char wanted) {
        long found = 0;
        for (long left = places; left != 0; left &= left - 1) {
            found |= chars[base + Long.numberOfTrailingZeros(left)] == wanted ? left & -left : 0;
        }
        return found;
    }

    /** Returns the mask of a token's characters. */
    private static long token(int[] bounds, int row, int origin) {
        return -1L >>> (64 - (bounds[2 * row + 1] - origin)) & -1L << (bounds[2 * row] - origin);
    }

    /** Sets the kind of words whose letters are all Hangul. */
    private static void findHangul(Tokens into, int from, int to, int origin, long hangul, long others) {
        for (int row = from; row < to; row++) {
            long token = token(into.bounds, row, origin);
            if ((hangul & token) != 0 && (others & token) == 0) {
                into.kinds[row] = HANGUL;
            }
        }
    }
}
