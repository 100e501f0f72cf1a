package org.parasift.train.internal.eval;

import java.util.concurrent.CancellationException;

/** Ends long work between two of its steps, if its thread has been interrupted. */
public final class Interrupts {
    private Interrupts() {}

    /** Throws {@link CancellationException} if the current thread is interrupted, which it remains. */
    public static void check() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("training was interrupted");
        }
    }
}
