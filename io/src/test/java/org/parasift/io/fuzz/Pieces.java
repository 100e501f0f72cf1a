package org.parasift.io.fuzz;

import java.io.ByteArrayInputStream;
import java.io.InputStream;

/** Bytes that arrive a few at a time, as from a pipe. What is read must not depend on that. */
final class Pieces extends ByteArrayInputStream {
    private final int most;

    private Pieces(byte[] bytes, int most) {
        super(bytes);
        this.most = most;
    }

    static InputStream of(byte[] bytes, int most) {
        return new Pieces(bytes, most);
    }

    @Override
    public synchronized int read(byte[] into, int from, int length) {
        return super.read(into, from, Math.min(length, most));
    }

    @Override
    public synchronized int available() {
        return 0;
    }
}
