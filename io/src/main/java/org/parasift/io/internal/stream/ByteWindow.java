package org.parasift.io.internal.stream;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * A growing buffer that starts at the current record. Reading more discards consumed bytes, which changes all indices.
 */
public final class ByteWindow implements Closeable {
    private final EncodedInput in;
    private final boolean frozen;
    private byte[] bytes;
    private int start;
    private int end;
    private boolean ended;
    private long passed;

    /** Opens a stream whose encoding is detected or {@code named} by the user. */
    public ByteWindow(InputStream in, Optional<Charset> named) throws IOException {
        this.in = EncodedInput.open(in, named);
        this.frozen = false;
        this.bytes = new byte[1 << 18];
    }

    private ByteWindow(ByteWindow source) {
        this.in = source.in;
        this.frozen = true;
        this.bytes = source.bytes;
        this.start = source.start;
        this.end = source.end;
        this.ended = source.ended;
        this.passed = source.passed;
    }

    /**
     * Returns a view of the bytes that have arrived, which is valid until the next {@link #fill}. Instead of reading more, it
     * throws {@link EOFException}.
     */
    public ByteWindow arrived() {
        return new ByteWindow(this);
    }

    /** Returns the underlying stream, for its charset and for {@code available()}. */
    public EncodedInput input() {
        return in;
    }

    /** Returns the buffer, which is valid from {@link #start} to {@link #end} until the next {@link #fill}. */
    public byte[] bytes() {
        return bytes;
    }

    public int start() {
        return start;
    }

    public int end() {
        return end;
    }

    public int size() {
        return end - start;
    }

    /** Returns whether the stream ends at {@link #end}. */
    public boolean ended() {
        return ended;
    }

    /** Returns the bytes between two buffer indices as ISO 8859-1. */
    public String raw(int from, int to) {
        return new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
    }

    /** Returns whether the byte at this distance from the start is a line feed or carriage return. */
    public boolean isLineEnd(int distance) {
        return bytes[start + distance] == '\n' || bytes[start + distance] == '\r';
    }

    /** Returns the byte at this distance from the start, waiting for it if necessary, or -1 if the stream ends before it. */
    public int peek(int distance) throws IOException {
        while (distance >= end - start) {
            if (!fill()) {
                return -1;
            }
        }
        return bytes[start + distance] & 0xFF;
    }

    /** Returns the length of a byte order mark at the start, or 0. Files that were joined have one each. */
    public int markLength() throws IOException {
        return peek(0) == 0xEF && peek(1) == 0xBB && peek(2) == 0xBF ? 3 : 0;
    }

    /** Returns the number of line terminator bytes at the start, without a last CR, whose LF may be on its way. */
    public int blankLength() {
        int length = 0;
        while (length < size() && isLineEnd(length)) {
            length++;
        }
        return length > 0 && length == size() && bytes[end - 1] == '\r' ? length - 1 : length;
    }

    /** Returns whether so many bytes from the start contain an ASCII string. */
    public boolean contains(String ascii, int length) {
        return raw(start, start + length).contains(ascii);
    }

    /** Converts a buffer index to a stream offset. */
    public long offset(int index) {
        return passed + index;
    }

    /** Consumes the bytes before an index. */
    public void pass(int to) {
        start = to;
    }

    /**
     * Reads more bytes, blocking only until some arrive. It grows a large record by half if that much is available, so
     * rescanning the record after each call takes linear time.
     *
     * @return false at the end of the stream
     */
    public boolean fill() throws IOException {
        if (ended) {
            return false;
        }
        if (frozen) {
            throw new EOFException();
        }
        if (start > 0) {
            System.arraycopy(bytes, start, bytes, 0, end - start);
            passed += start;
            end -= start;
            start = 0;
        }
        if (end > bytes.length / 2) {
            bytes = Arrays.copyOf(bytes, (int) Math.min(Integer.MAX_VALUE - 8, 2L * bytes.length));
        }
        int held = end;
        int wanted = end + end / 2;
        do {
            int read = in.read(bytes, end, bytes.length - end);
            ended = read < 0;
            end += Math.max(0, read);
        } while (!ended && end < wanted && end < bytes.length && in.available() > 0);
        return end > held;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
