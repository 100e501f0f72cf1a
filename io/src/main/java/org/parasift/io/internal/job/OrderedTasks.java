package org.parasift.io.internal.job;

import java.io.Flushable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks in parallel and consumes their results in submission order, on the submitting thread.
 *
 * <p>Tasks go to the workers in batches, because waking a thread costs more than classifying a short record. The last batch runs on
 * the submitting thread, so a small input, or a record that is piped in alone, involves no other thread. A task that is large
 * relative to the heap also runs there, alone, so that more threads do not need more memory for it.
 */
final class OrderedTasks<R> implements AutoCloseable {
    /** The total size of the tasks in a batch, in chars: about 3 ms of work. */
    private static final int BATCH = 32 << 10;

    /** The size that is added to each task for its fixed costs. */
    private static final int OVERHEAD = 128;

    private static final int BATCHES_PER_THREAD = 8;

    /** The total size of the batches that may be held. Classifying needs tens of bytes per char. */
    private static final long MAX_HELD = Runtime.getRuntime().maxMemory() / 256;

    private final int threads;
    private final Sink<R> sink;
    private final Deque<Batch<R>> pending = new ArrayDeque<>();
    private List<Supplier<R>> batch = new ArrayList<>();
    private long batchSize;
    private long held;
    private @Nullable ExecutorService workers;
    private @Nullable Exception failure;

    interface Sink<R> {
        void accept(R result) throws IOException;
    }

    private record Batch<R>(CompletableFuture<List<R>> results, long size) {}

    /** With one thread, all tasks run on the caller's. */
    OrderedTasks(int threads, Sink<R> sink) {
        this.threads = threads;
        this.sink = sink;
    }

    /** Adds a task whose input has about {@code size} chars. */
    void submit(long size, Supplier<R> task) throws IOException {
        rethrow();
        if (threads == 1 || size > MAX_HELD / threads) {
            finish();
            sink.accept(task.get());
            return;
        }
        if (batchSize >= BATCH) {
            dispatch();
        }
        batch.add(task);
        batchSize += size + OVERHEAD;
    }

    private void dispatch() throws IOException {
        while (!pending.isEmpty()
                && (pending.size() / BATCHES_PER_THREAD >= threads
                        || held + batchSize > MAX_HELD
                        || pending.element().results().isDone())) {
            consumeOldest();
        }
        workers = workers == null ? Executors.newFixedThreadPool(threads) : workers;
        long size = batchSize;
        List<Supplier<R>> tasks = takeBatch();
        pending.add(new Batch<>(CompletableFuture.supplyAsync(() -> run(tasks), workers), size));
        held += size;
    }

    /** Consumes all outstanding results. */
    void finish() throws IOException {
        rethrow();
        List<R> last = run(takeBatch());
        while (!pending.isEmpty()) {
            consumeOldest();
        }
        consume(last);
    }

    /**
     * Finishes and flushes from inside a read that would block. It returns early if input arrives meanwhile, so that the workers
     * do not run dry each time a pipe is briefly empty. A failure is deferred, so that it is not blamed on the input.
     */
    void flush(BooleanSupplier inputReady, Flushable output) {
        try {
            rethrow();
            while (!pending.isEmpty()) {
                consumeOldest();
                if (inputReady.getAsBoolean()) {
                    return;
                }
            }
            finish();
            output.flush();
        } catch (IOException | RuntimeException e) {
            failure = e;
        }
    }

    private List<Supplier<R>> takeBatch() {
        List<Supplier<R>> tasks = batch;
        batch = new ArrayList<>();
        batchSize = 0;
        return tasks;
    }

    private static <R> List<R> run(List<Supplier<R>> tasks) {
        return tasks.stream().map(Supplier::get).toList();
    }

    private void consumeOldest() throws IOException {
        Batch<R> oldest = pending.remove();
        held -= oldest.size();
        try {
            consume(oldest.results().join());
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error fault) {
                throw fault;
            }
            throw e.getCause() instanceof RuntimeException fault ? fault : e;
        }
    }

    private void consume(List<R> results) throws IOException {
        for (R result : results) {
            sink.accept(result);
        }
    }

    private void rethrow() throws IOException {
        if (failure instanceof IOException deferred) {
            throw deferred;
        }
        if (failure instanceof RuntimeException deferred) {
            throw deferred;
        }
    }

    @Override
    public void close() {
        if (workers != null) {
            workers.shutdownNow();
        }
    }
}
