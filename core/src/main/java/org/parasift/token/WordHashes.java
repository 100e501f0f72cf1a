package org.parasift.token;

import static org.parasift.token.TextBuffer.EIGHT;
import static org.parasift.token.TextBuffer.TOP;

/**
 * Computes {@link TokenHash}es in batches. A branch-free first pass hashes words of up to eight characters and records
 * the others for a second pass. A single pass is slower because its branches are unpredictable.
 */
final class WordHashes {
    /** Multiplying a byte by this constant repeats it eight times. */
    private static final long EACH = 0x0101010101010101L;

    /**
     * The ASCII lower-case bit in each byte. Digits and word-internal punctuation already have it, except the
     * underscore.
     */
    private static final long SMALL = EACH * 0x20;

    /** The first word of each group of this size selects the code path for the script. */
    private static final int GROUP = 16;

    private WordHashes() {}

    /** Computes the hashes of the rows from {@code from} on, whose offsets include {@code shift}. */
    static void fill(TextBuffer buffer, Tokens into, int from, int shift) {
        for (int row = from; row < into.size; ) {
            int first = row;
            boolean foreign = isForeign(buffer, into, row, shift);
            do {
                row = Math.min(row + GROUP, into.size);
            } while (row < into.size && isForeign(buffer, into, row, shift) == foreign);
            if (!foreign) {
                buffer.narrow(into.start(first) - shift, into.end(row - 1) - shift);
            }
            for (int at = first; at < row; at += Long.SIZE) {
                batch(buffer, into, at, Math.min(at + Long.SIZE, row), shift, foreign);
            }
        }
    }

    /**
     * Hashes up to 64 rows. The first pass returns a bit for each row that needs the second, the lowest for the last
     * row. That is 5% faster in FoldHashBench than listing the rows in an array.
     */
    private static void batch(TextBuffer buffer, Tokens into, int from, int to, int shift, boolean foreign) {
        long others = foreign ? foreign(buffer, into, from, to, shift) : ascii(buffer, into, from, to, shift);
        for (; others != 0; others &= others - 1) {
            int row = to - 1 - Long.numberOfTrailingZeros(others);
            int start = into.start(row) - shift;
            int end = into.end(row) - shift;
            into.hashes[row] = foreign ? TokenHash.ofBmp(buffer.chars, start, end) : any(buffer, start, end);
        }
    }

    private static boolean isForeign(TextBuffer buffer, Tokens into, int row, int shift) {
        return buffer.chars[into.start(row) - shift] > 0x7F;
    }

    /** Hashes short ASCII words and records the others for the second pass. */
    private static long ascii(TextBuffer buffer, Tokens into, int from, int to, int shift) {
        byte[] bytes = buffer.bytes;
        int[] bounds = into.bounds;
        long[] hashes = into.hashes;
        long others = 0;
        for (int row = from; row < to; row++) {
            int start = bounds[2 * row] - shift;
            int length = bounds[2 * row + 1] - shift - start;
            long word = ((long) EIGHT.get(bytes, start) | SMALL) & (-1L >>> (64 - 8 * length));
            hashes[row] = TokenHash.mix(TokenHash.NARROW ^ word);
            others = others << 1 | (8 - length | -(beyondAscii(word) >>> 1)) >>> 63;
        }
        return others;
    }

    /** Returns nonzero if one of eight bytes, after applying {@link #SMALL}, is non-ASCII or an underscore. */
    private static long beyondAscii(long eight) {
        return (eight | eight + EACH) & TOP;
    }

    private static long any(TextBuffer buffer, int start, int end) {
        byte[] bytes = buffer.bytes;
        long h = TokenHash.NARROW;
        long all = 0;
        int i = start;
        for (; end - i > 8; i += 8) {
            long word = (long) EIGHT.get(bytes, i) | SMALL;
            all |= beyondAscii(word);
            h = TokenHash.mix(h ^ word);
        }
        long last = ((long) EIGHT.get(bytes, i) | SMALL) & (-1L >>> (64 - 8 * (end - i)));
        return (all | beyondAscii(last)) == 0 ? TokenHash.mix(h ^ last) : TokenHash.ofBmp(buffer.chars, start, end);
    }

    /** Hashes up to eight characters both as bytes and as 16-bit units, then selects one result without branching. */
    private static long foreign(TextBuffer buffer, Tokens into, int from, int to, int shift) {
        char[] chars = buffer.chars;
        int[] bounds = into.bounds;
        long[] hashes = into.hashes;
        long others = 0;
        for (int row = from; row < to; row++) {
            int start = bounds[2 * row] - shift;
            int length = bounds[2 * row + 1] - shift - start;
            int short8 = Math.min(length, 8);
            long first = foldFour(chars, start) & FIRST_FOUR[short8];
            long second = foldFour(chars, start + 4) & SECOND_FOUR[short8];
            long wide = TokenHash.mix(TokenHash.WIDE ^ first);
            wide = length > 4 ? TokenHash.mix(wide ^ second) : wide;
            long narrow = TokenHash.mix(TokenHash.NARROW ^ (narrow(first) | narrow(second) << 32));
            hashes[row] = ((first | second) & HIGH_BYTES) == 0 ? narrow : wide;
            others = others << 1 | (8 - length) >>> 31;
        }
        return others;
    }

    /** The high byte of each 16-bit unit, which is zero for Latin-1. */
    private static final long HIGH_BYTES = 0xFF00FF00FF00FF00L;

    /** Masks for a token's first and second four 16-bit units, indexed by token length. */
    private static final long[] FIRST_FOUR = new long[9];

    private static final long[] SECOND_FOUR = new long[9];

    static {
        for (int length = 1; length <= 8; length++) {
            FIRST_FOUR[length] = -1L >>> (64 - 16 * Math.min(length, 4));
            SECOND_FOUR[length] = length > 4 ? -1L >>> (64 - 16 * (length - 4)) : 0;
        }
    }

    private static long foldFour(char[] chars, int at) {
        char[] fold = Characters.FOLD;
        return fold[chars[at]]
                | (long) fold[chars[at + 1]] << 16
                | (long) fold[chars[at + 2]] << 32
                | (long) fold[chars[at + 3]] << 48;
    }

    /** Packs four Latin-1 characters from 16-bit units into four bytes. */
    private static long narrow(long four) {
        long pairs = (four | four >>> 8) & 0x0000FFFF0000FFFFL;
        return (pairs | pairs >>> 16) & 0xFFFFFFFFL;
    }
}
