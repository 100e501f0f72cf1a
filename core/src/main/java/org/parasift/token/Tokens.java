package org.parasift.token;

import java.util.Arrays;

/**
 * A reusable buffer that stores the offsets, kind and hash of each token in parallel arrays. It grows as needed and
 * never shrinks, so a reused buffer stops allocating. Not thread-safe.
 *
 * <p>Valid indexes are 0 to {@code size() - 1}. For speed, they are not checked: any other index returns a stale value
 * or throws an {@link IndexOutOfBoundsException}.
 */
public final class Tokens {
    private static final TokenKind[] KINDS = TokenKind.values();

    /** The tokenizer's scratch space, kept here so that it is reused with the arrays. */
    final TextBuffer buffer = new TextBuffer();

    int size;

    /** Start and end of token i are at 2i and 2i + 1. */
    int[] bounds = new int[512];

    byte[] kinds = new byte[256];
    long[] hashes = new long[256];

    /** Whether hashes are computed. Only a {@link TokenCursor} changes this, for its own buffer. */
    boolean hashed;

    /** Creates an empty buffer. */
    public Tokens() {
        this(true);
    }

    private Tokens(boolean hashed) {
        this.hashed = hashed;
    }

    /**
     * Creates an empty buffer for offsets and kinds only, which saves the time of hashing.
     *
     * @return a buffer whose {@link #hash} method throws an exception
     */
    public static Tokens withoutHashes() {
        return new Tokens(false);
    }

    /** {@return the number of tokens} */
    public int size() {
        return size;
    }

    /**
     * {@return the inclusive start offset of a token, in bytes if the input was UTF-8}
     *
     * @param i the index of the token
     */
    public int start(int i) {
        return bounds[2 * i];
    }

    /**
     * {@return the exclusive end offset of a token, in bytes if the input was UTF-8}
     *
     * @param i the index of the token
     */
    public int end(int i) {
        return bounds[2 * i + 1];
    }

    /**
     * {@return the kind of a token}
     *
     * @param i the index of the token
     */
    public TokenKind kind(int i) {
        return KINDS[kinds[i]];
    }

    /**
     * {@return the hash of a token's folded text, as defined by {@link Tokenizer#hash(String)}}
     *
     * @param i the index of the token
     * @throws IllegalStateException if this buffer was created by {@link #withoutHashes}
     */
    public long hash(int i) {
        if (!hashed) {
            throw new IllegalStateException("columns without hashes");
        }
        return hashes[i];
    }

    /** Removes all tokens and keeps the allocated memory. */
    public void clear() {
        size = 0;
    }

    /** Adds the token in a range of characters, with {@code shift} added to its offsets. */
    void add(char[] chars, int start, int end, TokenKind kind, int shift) {
        reserve(1);
        bounds[2 * size] = start + shift;
        bounds[2 * size + 1] = end + shift;
        kinds[size] = (byte) kind.ordinal();
        hashes[size] = hashed ? TokenHash.of(chars, start, end) : 0;
        size++;
    }

    /** Converts the offsets from {@code row} on from normalized to source positions, and adds {@code shift}. */
    void toSources(int row, int shift) {
        for (int b = 2 * row; b < 2 * size; b++) {
            bounds[b] = buffer.source(bounds[b]) + shift;
        }
    }

    /** Converts the offsets from {@code row} on from decoded characters to source bytes. */
    void toBytes(int row) {
        for (int b = 2 * row; b < 2 * size; b++) {
            bounds[b] = buffer.byteOffset(bounds[b]);
        }
    }

    /** Removes the rows of kind -1 and returns the new end. */
    int dropRowsWithoutKind(int from, int to) {
        int end = from;
        for (int row = from; row < to; row++) {
            bounds[2 * end] = bounds[2 * row];
            bounds[2 * end + 1] = bounds[2 * row + 1];
            kinds[end] = kinds[row];
            hashes[end] = hashes[row];
            end += kinds[row] < 0 ? 0 : 1;
        }
        return end;
    }

    /** Ensures capacity for {@code rows} more tokens. */
    void reserve(int rows) {
        if (size + rows > kinds.length) {
            int capacity = Math.max(size + rows, kinds.length * 2);
            bounds = Arrays.copyOf(bounds, capacity * 2);
            kinds = Arrays.copyOf(kinds, capacity);
            hashes = Arrays.copyOf(hashes, capacity);
        }
    }
}
