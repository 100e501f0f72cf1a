package org.parasift.classify.internal.classifier;

import java.lang.ref.SoftReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.pipeline.Analyzer;

/**
 * Gives each thread its own analyzer. An analyzer's buffers grow with the longest article, so an idle one is only softly
 * reachable. A caller that runs out of memory, inside or outside the analyzer, can then continue with the next article.
 */
class Analyzers {
    private final Supplier<Analyzer> factory;

    @SuppressWarnings("ThreadLocalUsage") // each model has its own analyzers
    private final ThreadLocal<@Nullable SoftReference<Analyzer>> idle = new ThreadLocal<>();

    Analyzers(Supplier<Analyzer> factory) {
        this.factory = factory;
    }

    /** Runs a task with this thread's analyzer. */
    <T> T use(Function<Analyzer, T> task) {
        Analyzer analyzer = current();
        try {
            return task.apply(analyzer);
        } catch (OutOfMemoryError e) {
            idle.remove(); // its buffers may be partly resized
            throw e;
        }
    }

    private Analyzer current() {
        SoftReference<Analyzer> reference = idle.get();
        Analyzer analyzer = reference == null ? null : reference.get();
        if (analyzer == null) {
            analyzer = factory.get();
            idle.set(new SoftReference<>(analyzer));
        }
        return analyzer;
    }
}
