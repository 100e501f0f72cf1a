package org.parasift.spark;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.parasift.io.document.InvalidInputException;

/** Runs as many batches at once as the executors that are currently registered can use. */
final class Batches {
    private static final int MAX_RUNNING = 256;

    private Batches() {}

    /** Returns the results in order. {@code cores} is polled, because executors come and go. */
    static <T> List<T> run(List<Callable<T>> batches, int tasksPerBatch, IntSupplier cores) throws IOException {
        ExecutorService threads = Executors.newCachedThreadPool();
        CompletionService<T> service = new ExecutorCompletionService<>(threads);
        List<Future<T>> started = new ArrayList<>();
        try {
            int finished = 0;
            while (finished < batches.size()) {
                // A backlog of tasks keeps cores busy between batches and makes dynamic allocation request executors.
                int wanted = Math.min(MAX_RUNNING, 2 + 2 * cores.getAsInt() / tasksPerBatch);
                while (started.size() < Math.min(batches.size(), finished + wanted)) {
                    started.add(service.submit(batches.get(started.size())));
                }
                Future<T> done = service.poll(200, TimeUnit.MILLISECONDS);
                if (done != null) {
                    done.get();
                    finished++;
                }
            }
            List<T> results = new ArrayList<>();
            for (Future<T> batch : started) {
                results.add(batch.get());
            }
            return results;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InvalidInputException wrong) {
                throw wrong;
            }
            throw new IOException(String.valueOf(e.getCause()), e.getCause());
        } finally {
            threads.shutdownNow();
        }
    }
}
