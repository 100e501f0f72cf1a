package org.parasift.io.internal.stream;

import java.io.IOException;

/** Reports damaged or truncated compressed data. */
public final class DamagedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final long intact;

    DamagedException(String message, long intact) {
        super(message);
        this.intact = intact;
    }

    /** {@return the number of decompressed bytes that are known to be right, such as those of earlier gzip members} */
    public long intact() {
        return intact;
    }
}
