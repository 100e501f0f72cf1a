package org.parasift.train.io;

import java.io.IOException;

/** A part of a compressed stream is damaged. Whoever reads on gets the next part that is not. */
public final class DamagedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean begun;

    DamagedException(String message, boolean begun) {
        super(message);
        this.begun = begun;
    }

    /** Whether some of the damaged part has been read; else what was read is whole. */
    public boolean isBegun() {
        return begun;
    }
}
