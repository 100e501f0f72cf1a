package org.parasift.features.internal.pool;

import java.lang.ref.SoftReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lends reusable buffers for the duration of a call. Their number follows the calls that run at once, however many threads
 * make them, so a new virtual thread finds warm buffers and an idle thread holds none. Thread-safe, and never blocks.
 *
 * <p>A thread usually gets back the buffers that it used last. They may therefore cache results, but the caller must not rely
 * on that. Buffers grow with the longest input, so idle ones are only softly reachable.
 *
 * @param <T> the buffers
 */
public class ScratchPool<T> {
    /** The most idle buffers that are kept. */
    public static final int CAPACITY = Math.max(8, 2 * Runtime.getRuntime().availableProcessors());

    /** Puts each slot in its own cache line. */
    private static final int STRIDE = 16;

    private final Supplier<T> factory;
    private final AtomicReferenceArray<@Nullable SoftReference<T>> idle = new AtomicReferenceArray<>(CAPACITY * STRIDE);

    public ScratchPool(Supplier<T> factory) {
        this.factory = factory;
    }

    /** Runs a task with buffers that no other task uses. Its result must not refer to them. */
    public <R> R use(Function<T, R> task) {
        // The threads of a pool have consecutive ids, so each starts its search at a slot of its own.
        int home = (int) (Thread.currentThread().threadId() % CAPACITY);
        SoftReference<T> reference = take(home);
        T buffers = reference == null ? null : reference.get();
        if (reference == null || buffers == null) {
            buffers = factory.get();
            reference = new SoftReference<>(buffers);
        }
        try {
            return task.apply(buffers);
        } catch (OutOfMemoryError e) {
            reference.clear(); // the buffers may be partly resized
            throw e;
        } finally {
            put(reference, home);
        }
    }

    private @Nullable SoftReference<T> take(int home) {
        for (int i = 0; i < CAPACITY; i++) {
            int slot = slot(home + i);
            SoftReference<T> reference = idle.get(slot);
            if (reference != null && idle.compareAndSet(slot, reference, null)) {
                return reference;
            }
        }
        return null;
    }

    /** Leaves the buffers to the garbage collector if all slots are full. */
    private void put(SoftReference<T> reference, int home) {
        for (int i = 0; i < CAPACITY; i++) {
            int slot = slot(home + i);
            if (idle.get(slot) == null && idle.compareAndSet(slot, null, reference)) {
                return;
            }
        }
    }

    private static int slot(int position) {
        return position % CAPACITY * STRIDE;
    }
}
