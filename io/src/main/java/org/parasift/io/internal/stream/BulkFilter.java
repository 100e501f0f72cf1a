package org.parasift.io.internal.stream;

import java.io.IOException;
import java.io.InputStream;

/** Wraps a stream. Unlike in a {@link java.io.FilterInputStream}, every read and skip goes through the bulk read. */
public abstract class BulkFilter extends BulkInput {
    /** The wrapped stream. */
    protected final InputStream in;

    /** Wraps a stream, and closes it when this one is closed. */
    protected BulkFilter(InputStream in) {
        this.in = in;
    }

    /**
     * Returns whether a gzip member begins, or ends with a correct checksum, between two recent offsets, both inclusive. An
     * end is known once a byte after it has been read.
     */
    public boolean hasMemberBoundary(long from, long to) {
        return in instanceof BulkFilter filter && filter.hasMemberBoundary(from, to);
    }

    @Override
    public int available() throws IOException {
        return in.available();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
