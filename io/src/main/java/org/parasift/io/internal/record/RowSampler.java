package org.parasift.io.internal.record;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Hands out the records of a file once {@link ArticleFields} knows whether they are paragraphs. It also reads ahead whatever is
 * ready, so that an ambiguous file is refused before its first record.
 */
public final class RowSampler {
    /** The number of chars that may be held, in all columns. */
    private static final long HELD = Math.min(8L << 20, Runtime.getRuntime().maxMemory() / 64);

    private final ArticleFields articles;
    private final Map<Field, String> names;
    private final BooleanSupplier isIdle;
    private final Deque<DataRecord> ahead = new ArrayDeque<>();
    private Source source;

    private boolean begun;

    public interface Source {
        @Nullable
        DataRecord read() throws IOException;
    }

    /**
     * Creates a sampler.
     *
     * @param names the file's field names, which reading may add to
     * @param isIdle whether the next record has not arrived yet
     */
    public RowSampler(ArticleFields articles, Map<Field, String> names, Source source, BooleanSupplier isIdle) {
        this.articles = articles;
        this.names = names;
        this.source = source;
        this.isIdle = isIdle;
    }

    @Nullable
    public DataRecord next() throws IOException {
        DataRecord record = ahead.isEmpty() ? examine(source.read()) : ahead.remove();
        if (record == null) {
            return null;
        }
        if (!begun && articles.isSampling()) {
            begun = true;
            readAhead(record.size());
        }
        return articles.place(record);
    }

    private @Nullable DataRecord examine(@Nullable DataRecord record) {
        if (record == null) {
            articles.end();
        } else {
            articles.see(names, record);
        }
        return record;
    }

    private void readAhead(long held) {
        long chars = held;
        while (articles.isPending() || (articles.isSampling() && hasRoom(chars) && mayWait())) {
            DataRecord record = examine(readDeferringErrors());
            if (record != null) {
                ahead.add(record);
                chars += record.size();
            }
            if (chars > HELD && articles.isPending()) {
                articles.closeSample();
            }
        }
    }

    /** The end of a file looks like an idle pipe. A client that waits for each answer has sent only one record, though. */
    private boolean mayWait() {
        return !isIdle.getAsBoolean() || articles.seemsAmbiguous();
    }

    private boolean hasRoom(long chars) {
        return chars <= HELD && ahead.size() < ArticleFields.SAMPLE_ROWS;
    }

    /** Treats an error as the end of the file, and throws it after the records before it. */
    private @Nullable DataRecord readDeferringErrors() {
        try {
            DataRecord record = source.read();
            if (record == null) {
                source = () -> null;
            }
            return record;
        } catch (IOException | MalformedDataException e) {
            source = () -> {
                throw e;
            };
            return null;
        }
    }
}
