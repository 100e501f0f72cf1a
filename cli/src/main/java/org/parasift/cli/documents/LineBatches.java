package org.parasift.cli.documents;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads lines in batches of bytes.
 *
 * @deprecated Use {@link org.parasift.io.ArticleIO}.
 */
@Deprecated(since = "0.2.0")
public final class LineBatches implements Closeable {
    private final org.parasift.io.internal.read.LineBatches delegate;

    public LineBatches(List<String> names, ReadOptions options, InputStream standardInput) {
        delegate = new org.parasift.io.internal.read.LineBatches(names, options.toIo(), standardInput);
    }

    public static LineBatches open(List<String> names, ReadOptions options, InputStream standardInput) {
        return new LineBatches(names, options, standardInput);
    }

    @SuppressWarnings("ArrayRecordComponent") // batches are not compared
    public record Batch(String name, long line, byte[] bytes, Optional<String> failure, long largest) {
        /** Returns the number of bytes. */
        public int size() {
            return bytes.length;
        }
    }

    public @Nullable Batch next() {
        var next = delegate.next();
        return next == null ? null : new Batch(next.name(), next.line(), next.bytes(), next.failure(), next.largest());
    }

    public double share() {
        return delegate.share();
    }

    @Override
    public void close() throws IOException {
        delegate.close();
    }
}
