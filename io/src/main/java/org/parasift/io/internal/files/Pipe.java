package org.parasift.io.internal.files;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Detects a writer that has stopped to wait for an answer, so that readers stop looking ahead. */
public final class Pipe {
    private static final long PATIENCE = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long POLL = TimeUnit.MILLISECONDS.toNanos(1);

    private Pipe() {}

    /** Returns whether nothing arrives for half a second. */
    public static boolean isStalled(InputStream in) {
        try {
            long start = System.nanoTime();
            while (in.available() == 0) {
                if (System.nanoTime() - start > PATIENCE) {
                    return true;
                }
                LockSupport.parkNanos(POLL);
            }
            return false;
        } catch (IOException e) {
            return false; // the next read reports it
        }
    }
}
