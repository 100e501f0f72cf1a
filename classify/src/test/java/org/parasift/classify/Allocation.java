package org.parasift.classify;

import java.lang.reflect.Method;

/** Measures a thread's allocations. Uses reflection because the modules under test do not read java.management. */
public final class Allocation {
    private Allocation() {}

    /** Returns the bytes per run after warm-up, as the best of several tries because the JIT runs concurrently. */
    public static long bytesPerRun(Runnable run) throws ReflectiveOperationException {
        long least = Long.MAX_VALUE;
        for (int attempt = 0; attempt < 8 && least > 0; attempt++) {
            long bytes = bytesOf(() -> {
                for (int i = 0; i < 100; i++) {
                    run.run();
                }
            });
            least = Math.min(least, bytes / 100);
        }
        return least;
    }

    /** Returns the bytes that one run allocates. */
    static long bytesOf(Runnable run) throws ReflectiveOperationException {
        Object threads = Class.forName("java.lang.management.ManagementFactory")
                .getMethod("getThreadMXBean")
                .invoke(null);
        Method allocated = Class.forName("com.sun.management.ThreadMXBean").getMethod("getCurrentThreadAllocatedBytes");
        long before = (long) allocated.invoke(threads);
        run.run();
        return (long) allocated.invoke(threads) - before;
    }
}
