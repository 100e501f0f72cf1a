package org.parasift.train.io;

import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;

/**
 * The bytes of a stream from the beginning of a record on, as many as the record needs. What has been passed over is
 * forgotten when more is read, and then the record begins at another index.
 */
final class ByteWindow implements Closeable {
    private final EncodedInput in;
    private byte[] bytes = new byte[1 << 18];
    private int start;
    private int end;
    private boolean ended;
    private long passed;

    ByteWindow(EncodedInput in) {
        this.in = in;
    }

    /** Returns the underlying stream, for its charset and for {@code available()}. */
    EncodedInput input() {
        return in;
    }

    /** The buffer; valid from {@link #start} to {@link #end} until more is read. */
    byte[] bytes() {
        return bytes;
    }

    int start() {
        return start;
    }

    int end() {
        return end;
    }

    int size() {
        return end - start;
    }

    /** Whether nothing follows the end. */
    boolean ended() {
        return ended;
    }

    /** The byte order mark that was left out before the first byte; empty if there was none. */
    String byteOrderMark() {
        return in.byteOrderMark() ? "\uFEFF" : "";
    }

    /** Where in the stream a byte of the buffer stands. */
    long offset(int index) {
        return passed + index;
    }

    /** The next record begins there. */
    void pass(int to) {
        start = to;
    }

    /**
     * Reads more, but never waits for what isn't there yet if there is anything. Of a large record it reads half as much
     * again where it can, so that looking at the whole record after each call takes no more than linear time.
     *
     * @return false if there is no more
     */
    boolean fill() throws IOException {
        if (ended) {
            return false;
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
