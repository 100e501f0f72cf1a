package org.parasift.cli.command.cleaning;

import java.io.Flushable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs tasks in parallel and consumes their results in submission order, on the submitting thread. */
final class OrderedTasks<R> implements AutoCloseable {
    private final @Nullable ExecutorService workers;
    private final int window;
    private final Sink<R> sink;
    private final Deque<Future<R>> pending = new ArrayDeque<>();
    private @Nullable Exception failure;

    interface Sink<R> {
        void accept(R result) throws IOException;
    }

    /** With zero threads, tasks run on the caller's thread. At most {@code window} results are held in memory. */
    OrderedTasks(int threads, int window, Sink<R> sink) {
        this.workers = threads == 0 ? null : Executors.newFixedThreadPool(threads);
        this.window = window;
        this.sink = sink;
    }

    void submit(Supplier<R> task) throws IOException {
        drainTo(window - 1);
        if (workers == null) {
            sink.accept(task.get());
        } else {
            pending.add(workers.submit(task::get));
        }
    }

    /** Consumes all outstanding results. */
    void finish() throws IOException {
        drainTo(0);
    }

    /** Finishes and flushes from inside a read. A failure is deferred, so that it is not blamed on the input. */
    void flush(Flushable output) {
        try {
            finish();
            output.flush();
        } catch (IOException | RuntimeException e) {
            failure = e;
        }
    }

    private void drainTo(int size) throws IOException {
        if (failure instanceof IOException deferred) {
            throw deferred;
        }
        if (failure instanceof RuntimeException deferred) {
            throw deferred;
        }
        while (pending.size() > size) {
            sink.accept(finished(pending.remove()));
        }
    }

    private static <T> T finished(Future<T> future) throws IOException {
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException fault) {
                throw fault;
            }
            if (e.getCause() instanceof Error fault) {
                throw fault;
            }
            throw new IOException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public void close() {
        if (workers != null) {
            workers.shutdownNow();
        }
    }
}
