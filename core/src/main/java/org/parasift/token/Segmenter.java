package org.parasift.token;

import java.util.Set;

/**
 * Finds the tokens in a range of characters. Immutable; there is one instance for each set of tailorings.
 *
 * <p>Two scanners alternate. {@link BlockScanner} handles characters whose boundaries depend only on their neighbours.
 * At any other character ({@link ScanCode#COMPLEX}) it backs up to the last <em>cut point</em>, a word start after
 * whitespace, because no rule looks across one. {@link #machine} then applies the full rules until it reaches a cut
 * point preceded by plain text.
 */
final class Segmenter {
    /**
     * The number of plain characters after which {@link #blocks} resumes. A value of 96 was slower on mixed scripts.
     */
    private static final int PLAIN_ENOUGH = 40;

    private static final int COMPLEX = Characters.COMPLEX >>> Characters.CONTENT_SHIFT;

    private static final boolean[] SKIPPED_OR_SPACE = new boolean[WordClass.values().length];

    static {
        for (WordClass wordClass : WordClass.values()) {
            SKIPPED_OR_SPACE[wordClass.ordinal()] = wordClass.isSkipped() || wordClass == WordClass.W_SEG_SPACE;
        }
    }

    private final int[] table;

    private final BlockScanner blocks;
    private final boolean abbreviations;
    private final boolean addresses;

    Segmenter(Set<Tailoring> tailorings) {
        table = WordBreakTable.derive(tailorings);
        abbreviations = tailorings.contains(Tailoring.ABBREVIATION);
        blocks = new BlockScanner(tailorings);
        addresses = tailorings.contains(Tailoring.ADDRESS);
    }

    /** Returns the last position before {@code to} at which both sides can be tokenized independently, or 0. */
    int cut(char[] chars, int to) {
        for (int i = to - 1; i > 0; i--) {
            boolean sync = Characters.isWordAfterBlank(chars[i - 1], chars[i]) && (!addresses || chars[i - 1] <= ' ');
            if (sync || isWhiteBefore(chars[i - 1], chars[i])) {
                return i;
            }
        }
        return 0;
    }

    /**
     * Tests whether whitespace makes a position a cut point. A line break always does (WB3a). Other whitespace does
     * unless a mark (WB4) or more whitespace (WB3d) follows. This provides cut points in the scripts that the block
     * scanner does not handle.
     */
    private static boolean isWhiteBefore(char white, char behind) {
        if (white == '\n') {
            return true;
        }
        int joining = Characters.BMP[behind];
        int wordClass = joining & Characters.CLASS_MASK;
        return white <= ' ' && behind > ' ' && joining != Characters.SURROGATE && !SKIPPED_OR_SPACE[wordClass];
    }

    /**
     * Appends the tokens of the first {@code to} buffered characters, with {@code shift} added to their offsets. If the
     * text needs normalizing, the tokens are those of the normalized text and their offsets refer to the original. Text
     * that the block scanner handles alone never needs it.
     */
    void tokens(TextBuffer buffer, int to, int shift, Tokens into) {
        int plain = addresses ? 0 : scan(buffer, 0, to, shift, into);
        if (plain == to) {
            return;
        }
        int left = buffer.normalize(plain, to);
        int row = into.size;
        int newShift = left == to ? shift : 0;
        int at = plain;
        if (!addresses) {
            at = machine(buffer.chars, at, left, newShift, into);
        } else {
            char[] chars = buffer.chars;
            for (long span = Addresses.find(chars, 0, left); span >= 0; span = Addresses.find(chars, at, left)) {
                int start = Addresses.start(span);
                words(buffer, at, start, newShift, into);
                at = Addresses.end(span);
                into.add(chars, start, at, Addresses.kind(chars, start), newShift);
            }
        }
        words(buffer, at, left, newShift, into);
        if (left < to) {
            into.toSources(row, shift);
        }
    }

    /** Appends the tokens between addresses. */
    private void words(TextBuffer buffer, int from, int to, int shift, Tokens into) {
        for (int at = from; at < to; ) {
            at = scan(buffer, at, to, shift, into);
            if (at < to) {
                at = machine(buffer.chars, at, to, shift, into);
            }
        }
    }

    private int scan(TextBuffer buffer, int from, int to, int shift, Tokens into) {
        int row = into.size;
        int at = blocks.scan(buffer, from, to, shift, into);
        if (into.hashed) {
            WordHashes.fill(buffer, into, row, shift);
        }
        return at;
    }

    /**
     * Works like {@link BlockScanner#scan} with the full rules, and returns where the block scanner can resume. To
     * avoid an unpredictable branch, it writes every segment as a row and keeps the row only if it is a token.
     */
    private int machine(char[] chars, int from, int to, int shift, Tokens into) {
        into.reserve(to - from + 1);
        int[] bounds = into.bounds;
        byte[] kinds = into.kinds;
        int[] states = table;
        int row = into.size;
        int state = WordBreakTable.START;
        int segment = from;
        int content = 0;
        int openAt = from;
        int openContent = 0;
        int plainSince = from;
        boolean pairsFold = false;
        int i = from;
        while (i < to) {
            char c = chars[i];
            int properties = Characters.BMP[c];
            int behind = i + 1;
            if (properties == Characters.SURROGATE) {
                int codePoint = Character.codePointAt(chars, i, to);
                properties = Characters.properties(codePoint);
                behind = i + Character.charCount(codePoint);
                pairsFold |= c <= Characters.LAST_FOLDING_SURROGATE;
            }
            int entry = states[state | (properties & Characters.CLASS_MASK)];
            state = entry >>> WordBreakTable.NEXT_SHIFT;
            if ((entry & WordBreakTable.ACTIONS) != 0) {
                if ((entry & WordBreakTable.BREAK_OPEN) != 0) {
                    bounds[2 * row] = segment + shift;
                    bounds[2 * row + 1] = openAt + shift;
                    kinds[row] = KindFlags.kind(openContent);
                    row += KindFlags.isToken(openContent);
                    segment = openAt;
                } else if ((entry & WordBreakTable.JOIN_OPEN) != 0) {
                    content |= openContent;
                }
                if ((entry & WordBreakTable.BREAK) != 0) {
                    bounds[2 * row] = segment + shift;
                    bounds[2 * row + 1] = i + shift;
                    kinds[row] = KindFlags.kind(content);
                    row += KindFlags.isToken(content);
                    segment = i;
                    plainSince = (content & COMPLEX) != 0 ? i : plainSince;
                    content = 0;
                    if (i - plainSince >= PLAIN_ENOUGH && Characters.isWordAfterBlank(chars[i - 1], c)) {
                        break;
                    }
                } else if ((entry & WordBreakTable.OPEN) != 0) {
                    openAt = i;
                    openContent = content;
                    content = 0;
                }
            }
            content |= properties >>> Characters.CONTENT_SHIFT;
            i = behind;
        }
        int last = states[state | WordClass.EDGE.ordinal()];
        if (i == to && (last & WordBreakTable.BREAK_OPEN) != 0) {
            bounds[2 * row] = segment + shift;
            bounds[2 * row + 1] = openAt + shift;
            kinds[row] = KindFlags.kind(openContent);
            row += KindFlags.isToken(openContent);
            segment = openAt;
        }
        bounds[2 * row] = segment + shift;
        bounds[2 * row + 1] = to + shift;
        kinds[row] = KindFlags.kind(content);
        row += i == to ? KindFlags.isToken(content) : 0;
        describe(chars, to, into, row, shift, pairsFold);
        return i;
    }

    /** Commits the rows before {@code end}, adding their hashes and the final periods of abbreviations. */
    private void describe(char[] chars, int to, Tokens into, int end, int shift, boolean pairsFold) {
        int first = into.size;
        into.size = end;
        if (abbreviations) {
            Abbreviations.include(chars, into, first, shift, to);
        }
        for (int row = first; row < end && into.hashed; row++) {
            int start = into.start(row) - shift;
            int stop = into.end(row) - shift;
            into.hashes[row] = pairsFold ? TokenHash.of(chars, start, stop) : TokenHash.ofBmp(chars, start, stop);
        }
    }
}
