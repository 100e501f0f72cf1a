package org.parasift.io.internal.stream;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Exposes the first bytes of a stream without consuming them. Errors are deferred until a read reaches them. */
public final class LookAhead extends BulkFilter {
    private final byte[] head;
    private int held;
    private int next;
    private @Nullable Exception trouble;

    /** Reads up to {@code most} bytes, waiting for all of them if {@code wait} is true and otherwise for one. */
    public LookAhead(InputStream in, int most, boolean wait) {
        this(in, most, bytes -> !wait);
    }

    /** Reads up to {@code most} bytes, stopping as soon as they are {@code enough}. */
    public LookAhead(InputStream in, int most, Predicate<byte[]> enough) {
        super(in);
        this.head = new byte[most];
        try {
            int read = 0;
            while (read >= 0 && held < most && (held == 0 || !enough.test(head()))) {
                read = in.read(head, held, most - held);
                held += Math.max(0, read);
            }
        } catch (IOException | RuntimeException e) {
            trouble = e;
        }
    }

    /** {@return a copy of the first bytes} */
    public byte[] head() {
        return Arrays.copyOf(head, held);
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        if (next < held) {
            int read = Math.min(length, held - next);
            System.arraycopy(head, next, into, from, read);
            next += read;
            return read;
        }
        Exception told = trouble;
        trouble = null;
        if (told instanceof RuntimeException fault) {
            throw fault;
        }
        if (told != null) {
            throw (IOException) told;
        }
        return in.read(into, from, length);
    }

    @Override
    public int available() throws IOException {
        return next < held ? held - next : trouble == null ? in.available() : 0;
    }
}
