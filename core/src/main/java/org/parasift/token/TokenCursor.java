package org.parasift.token;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the tokens of a character sequence, a character array or UTF-8 bytes. Offsets count the units of the input.
 * A cursor can be reused for another text, and is not thread-safe.
 *
 * <p>Memory use is constant as long as the text regularly has an ASCII space or a line break between words of the Basic
 * Multilingual Plane; a stretch without one is buffered whole.
 *
 * <p>The accessors are valid only after {@link #next} has returned {@code true}. Otherwise they return a stale value or throw
 * an {@link IndexOutOfBoundsException}.
 *
 * <pre>{@code
 * TokenCursor cursor = tokenizer.cursor();
 * cursor.over(text);
 * while (cursor.next()) {
 *     seen.add(cursor.hash());
 * }
 * }</pre>
 */
public final class TokenCursor {
    private final PieceTokenizer pieces;
    private final Tokens ahead = Tokens.withoutHashes();
    private CharSequence text = "";
    /** The text, if it is not a CharSequence. */
    private char @Nullable [] chars;

    private byte @Nullable [] utf8;

    /** The offset of the piece whose tokens are {@link #ahead}. */
    private int piece;

    private int at;
    private int end;
    private int row = -1;

    TokenCursor(PieceTokenizer pieces) {
        this.pieces = pieces;
    }

    /**
     * Positions the cursor before the first token of a text.
     *
     * @param newText the text, which must not change during iteration
     * @return this cursor
     */
    public TokenCursor over(CharSequence newText) {
        return over(newText, 0, newText.length());
    }

    /**
     * Positions the cursor before the first token in a range of a text.
     *
     * @param newText the text, which must not change during iteration
     * @param newStart the start offset, inclusive
     * @param newEnd the end offset, exclusive
     * @return this cursor
     * @throws IndexOutOfBoundsException if the range is outside the text
     */
    public TokenCursor over(CharSequence newText, int newStart, int newEnd) {
        Objects.checkFromToIndex(newStart, newEnd, newText.length());
        text = newText;
        chars = null;
        utf8 = null;
        return from(newStart, newEnd);
    }

    /**
     * Positions the cursor before the first token in a range of an array.
     *
     * @param newChars the characters, which must not change during iteration
     * @param newStart the start offset, inclusive
     * @param newEnd the end offset, exclusive
     * @return this cursor
     * @throws IndexOutOfBoundsException if the range is outside the array
     */
    public TokenCursor over(char[] newChars, int newStart, int newEnd) {
        Objects.checkFromToIndex(newStart, newEnd, newChars.length);
        text = "";
        chars = newChars;
        utf8 = null;
        return from(newStart, newEnd);
    }

    /**
     * Positions the cursor before the first token in a range of UTF-8 text. Token offsets then count bytes.
     *
     * @param newUtf8 the bytes, which must not change during iteration
     * @param newStart the start offset, inclusive
     * @param newEnd the end offset, exclusive
     * @return this cursor
     * @throws IndexOutOfBoundsException if the range is outside the array
     */
    public TokenCursor over(byte[] newUtf8, int newStart, int newEnd) {
        Objects.checkFromToIndex(newStart, newEnd, newUtf8.length);
        text = "";
        chars = null;
        utf8 = newUtf8;
        return from(newStart, newEnd);
    }

    private TokenCursor from(int newStart, int newEnd) {
        at = newStart;
        end = newEnd;
        ahead.clear();
        row = -1;
        return this;
    }

    /**
     * Advances to the next token.
     *
     * @return {@code false} if there are no more tokens
     */
    public boolean next() {
        row++;
        while (row >= ahead.size()) {
            ahead.clear();
            row = 0;
            if (at >= end) {
                return false;
            }
            piece = at;
            at = tokenizePiece();
        }
        return true;
    }

    private int tokenizePiece() {
        if (utf8 != null) {
            return pieces.next(utf8, piece, end, ahead);
        }
        return chars != null ? pieces.next(chars, piece, end, ahead) : pieces.next(text, piece, end, ahead);
    }

    /** {@return the start offset of the current token, inclusive} */
    public int start() {
        return ahead.start(row);
    }

    /** {@return the end offset of the current token, exclusive} */
    public int end() {
        return ahead.end(row);
    }

    /** {@return the kind of the current token} */
    public TokenKind kind() {
        return ahead.kind(row);
    }

    /** {@return the hash of the current token's folded text} */
    public long hash() {
        if (!ahead.hashed) {
            startHashing();
        }
        return ahead.hash(row);
    }

    /** Hashing takes 40% of the time in FoldHashBench, so a cursor does it only once a hash has been asked for. */
    private void startHashing() {
        ahead.hashed = true;
        if (ahead.size() > 0) {
            ahead.clear();
            at = tokenizePiece();
        }
    }

    /** {@return the folded text of the current token, as a new string} */
    public String text() {
        int length = end() - start();
        String word = utf8 != null
                ? new String(utf8, start(), length, StandardCharsets.UTF_8)
                : chars != null
                        ? new String(chars, start(), length)
                        : text.subSequence(start(), end()).toString();
        return Characters.fold(TextNormalizer.normalize(word));
    }
}
