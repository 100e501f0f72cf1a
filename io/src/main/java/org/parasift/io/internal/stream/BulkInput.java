package org.parasift.io.internal.stream;

import java.io.IOException;
import java.io.InputStream;

/** A stream that implements only the bulk read. */
public abstract class BulkInput extends InputStream {
    @Override
    public abstract int read(byte[] into, int from, int length) throws IOException;

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }
}
