package org.parasift.testing;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.PreInterruptCallback;
import org.junit.jupiter.api.extension.PreInterruptContext;

/** Kills the processes of a test that has timed out. This also ends a read from their output, which an interrupt does not. */
public final class ChildProcesses implements PreInterruptCallback {
    /** Called by the service loader. */
    public ChildProcesses() {}

    @Override
    public void beforeThreadInterrupt(PreInterruptContext interrupt, ExtensionContext test) {
        killAll();
    }

    /** Kills all descendants of this JVM, which runs one test at a time. */
    static void killAll() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }
}
