package org.parasift.classify.internal.format;

import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes a value once, on first use. Thread-safe. If the computation fails, for example for lack of memory, the next
 * call tries again.
 */
final class Lazy<T> implements Supplier<T> {
    /** Null once the value exists, so that the bytes it was read from can be collected. */
    private @Nullable Supplier<T> source;

    private volatile @Nullable T value;

    Lazy(Supplier<T> source) {
        this.source = source;
    }

    @Override
    public T get() {
        T known = value;
        return known != null ? known : compute();
    }

    private synchronized T compute() {
        if (source != null) {
            value = source.get();
            source = null;
        }
        return Objects.requireNonNull(value);
    }
}
