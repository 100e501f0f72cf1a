package org.parasift.classify.internal.parts.layout;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.parts.segmenter.Words;
import org.parasift.classify.internal.text.Entities;
import org.parasift.classify.internal.text.Punctuation;
import org.parasift.classify.internal.text.StyledLetters;
import org.parasift.features.internal.text.Chars;
import org.parasift.text.Paragraph;
import org.parasift.token.Tokenizer;

/** A text that was derived from a source, with the source offset of each character. Immutable. */
final class MappedText {
    /** Punctuation that follows a line break without a space. */
    private static final String ATTACHING = ",.;:)’”";

    /** No character below this one combines with the character before it. */
    private static final char FIRST_MARK = 0x300;

    private final String text;
    private final int start;

    /** Null if the text is a copy of the source from {@link #start} on. */
    private final int @Nullable [] offsets;

    /** The flags of {@link Punctuation}. Only a text that has been changed has all of them. */
    private final int punctuation;

    private MappedText(String text, int start, int @Nullable [] offsets, int punctuation) {
        this.punctuation = punctuation;
        this.text = text;
        this.start = start;
        this.offsets = offsets;
    }

    /** Returns a range of the source, given its characters too. */
    static MappedText copyOf(String source, char[] chars, int start, int end) {
        return new MappedText(source.substring(start, end), start, null, Punctuation.in(chars, start, end));
    }

    /** Joins the lines of one paragraph. */
    static MappedText join(List<MappedText> lines) {
        Builder joined = new Builder();
        for (MappedText line : lines) {
            if (!line.text.isEmpty() && ATTACHING.indexOf(line.text.charAt(0)) < 0) {
                joined.separate(line.offset(0));
            }
            for (int i = 0; i < line.text.length(); i++) {
                joined.append(line.text.charAt(i), line.offset(i));
            }
        }
        return joined.build();
    }

    String text() {
        return text;
    }

    /** Returns false if the text certainly lacks a kind of {@link Punctuation}. */
    boolean mayHave(int flag) {
        return (punctuation & flag) != 0;
    }

    /** Returns whether the text is known to equal a line of the source. */
    boolean isCopyOf(Paragraph line) {
        return punctuation != Punctuation.ANY && start == line.start() && text.length() == line.length();
    }

    /** Returns the source offset of a character. */
    int offset(int index) {
        return offsets == null ? start + index : offsets[index];
    }

    /** Returns a copy with other characters in the same places. */
    MappedText with(String replacement) {
        return new MappedText(replacement, start, offsets, Punctuation.ANY);
    }

    /** Returns a copy without the characters at some indexes. */
    MappedText without(BitSet indexes) {
        Builder rest = new Builder();
        for (int i = indexes.nextClearBit(0); i < text.length(); i = indexes.nextClearBit(i + 1)) {
            rest.append(text.charAt(i), offset(i));
        }
        return rest.build();
    }

    /** Decodes HTML entities, and normalizes the result. A text of nothing but encoded whitespace stays as it is. */
    MappedText decoded() {
        if (Entities.decode(text).length() == text.length()) {
            return this;
        }
        Builder decoded = new Builder();
        Entities.decode(text, (c, index) -> decoded.append(c, offset(index)));
        MappedText result = decoded.build();
        return result.text.isEmpty() ? this : result.normalized();
    }

    /** Replaces {@link StyledLetters}. Full-width forms stay if {@code keepsFullWidth}, or if this text is East Asian. */
    MappedText withPlainLetters(boolean keepsFullWidth) {
        if (!StyledLetters.mayOccur(text.toCharArray(), 0, text.length())) {
            return this;
        }
        boolean keeps = keepsFullWidth || StyledLetters.isEastAsian(text);
        if (!StyledLetters.isStyled(text, keeps)) {
            return this;
        }
        Builder plain = new Builder();
        StyledLetters.read(text, keeps, (c, index) -> plain.append(c, offset(index)));
        return plain.build().normalized();
    }

    /** Composes accents and removes invisible characters, so that they affect neither patterns nor lengths. */
    MappedText normalized() {
        char[] chars = text.toCharArray();
        if (Tokenizer.normalize(chars, 0, chars.length) == chars.length) {
            return this;
        }
        chars = text.toCharArray();
        Builder normal = new Builder();
        for (int from = 0, to; from < chars.length; from = to) {
            to = from + 1;
            while (to < chars.length && chars[to] >= FIRST_MARK && !Words.isTerminator(chars[to - 1])) {
                to++;
            }
            // The offsets are exact where a text may be cut: at the start of such a run.
            int end = Tokenizer.normalize(chars, from, to);
            for (int i = from; i < end; i++) {
                normal.append(chars[i], offset(i));
            }
        }
        MappedText result = normal.build();
        return result.text.isEmpty() ? this : result;
    }

    /** Collects characters, and leaves out whitespace at both ends. */
    static final class Builder {
        private final StringBuilder text = new StringBuilder();
        private int[] offsets = new int[64];

        void append(char c, int offset) {
            if (text.isEmpty() && Chars.isSpace(c)) {
                return;
            }
            if (text.length() == offsets.length) {
                offsets = Arrays.copyOf(offsets, 2 * offsets.length);
            }
            offsets[text.length()] = offset;
            text.append(c);
        }

        /** Ends the text with exactly one space, unless it is empty. */
        void separate(int offset) {
            trimEnd();
            append(' ', offset);
        }

        private void trimEnd() {
            while (!text.isEmpty() && Chars.isSpace(text.charAt(text.length() - 1))) {
                text.setLength(text.length() - 1);
            }
        }

        MappedText build() {
            trimEnd();
            return new MappedText(text.toString(), 0, Arrays.copyOf(offsets, text.length()), Punctuation.ANY);
        }
    }
}
