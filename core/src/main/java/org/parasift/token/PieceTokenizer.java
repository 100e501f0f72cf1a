package org.parasift.token;

/**
 * Tokenizes a text of any length in pieces. Each piece fills the {@link TextBuffer} up to the last cut point; the
 * buffer grows if there is none. Immutable and thread-safe.
 */
final class PieceTokenizer {
    private final Segmenter segmenter;

    PieceTokenizer(Segmenter segmenter) {
        this.segmenter = segmenter;
    }

    /** Appends the tokens of the next non-empty piece and returns the offset after it. */
    int next(CharSequence text, int start, int end, Tokens into) {
        int done = 0;
        while (done == 0) {
            done = chars(into.buffer.copy(text, start, end), start, end, into);
        }
        return start + done;
    }

    /** As {@link #next(CharSequence, int, int, Tokens)}. */
    int next(char[] text, int start, int end, Tokens into) {
        int done = 0;
        while (done == 0) {
            done = chars(into.buffer.copy(text, start, end), start, end, into);
        }
        return start + done;
    }

    private int chars(int length, int start, int end, Tokens into) {
        int done = cut(length, start + length == end, into.buffer);
        segmenter.tokens(into.buffer, done, start, into);
        return done;
    }

    /** As {@link #next(CharSequence, int, int, Tokens)}; offsets are bytes. */
    int next(byte[] utf8, int start, int end, Tokens into) {
        TextBuffer buffer = into.buffer;
        while (true) {
            long decoded = buffer.decode(utf8, start, end);
            int length = (int) (decoded >>> 32);
            int behind = (int) decoded;
            int done = cut(length, behind == end, buffer);
            if (done > 0) {
                boolean oneByteEach = behind - start == length;
                int row = into.size();
                segmenter.tokens(buffer, done, oneByteEach ? start : 0, into);
                if (!oneByteEach) {
                    into.toBytes(row);
                }
                return buffer.byteOffset(done);
            }
        }
    }

    /** Returns how many buffered characters can be tokenized independently. If none can, it grows the buffer. */
    private int cut(int length, boolean last, TextBuffer buffer) {
        int done = last ? length : segmenter.cut(buffer.chars, length);
        if (done == 0) {
            buffer.grow();
        }
        return done;
    }
}
