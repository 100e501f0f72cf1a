package org.parasift.io.internal.columns;

import java.io.IOException;
import java.io.InputStream;

/** Ends a stream after some bytes. */
final class FirstBytes extends InputStream {
    private final InputStream in;
    private int left;

    FirstBytes(InputStream in, int limit) {
        this.in = in;
        this.left = limit;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        int read = left == 0 ? -1 : in.read(into, from, Math.min(length, left));
        left -= Math.max(0, read);
        return read;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
