package org.parasift.io.internal.data;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Hands out the records of a file once {@link ArticleFields} knows whether they are paragraphs. It also reads ahead whatever is
 * ready, so that an ambiguous file is refused before its first record.
 */
final class RowSampler {
    /** The number of chars that may be held, in all columns. */
    private static final long HELD = Math.min(8L << 20, Runtime.getRuntime().maxMemory() / 64);

    private final ArticleFields articles;
    private final Map<Field, String> names;
    private final BooleanSupplier isIdle;
    private final Deque<Entry> ahead = new ArrayDeque<>();
    private Source source;
    private Optional<TableRow> row = Optional.empty();
    private boolean begun;

    interface Source {
        @Nullable
        Entry read() throws IOException;
    }

    record Entry(DataRecord record, Optional<TableRow> row) {
        long size() {
            return row.map(TableRow::size)
                    .or(() -> record.json().map(json -> (long) json.line().length()))
                    .orElseGet(() -> (long) record.source().length()
                            + record.text(Field.TEXT).length());
        }
    }

    /**
     * Creates a sampler.
     *
     * @param names the file's field names, which reading may add to
     * @param isIdle whether the next record has not arrived yet
     */
    RowSampler(ArticleFields articles, Map<Field, String> names, Source source, BooleanSupplier isIdle) {
        this.articles = articles;
        this.names = names;
        this.source = source;
        this.isIdle = isIdle;
    }

    @Nullable
    DataRecord next() throws IOException {
        Entry entry = ahead.isEmpty() ? examine(source.read()) : ahead.remove();
        if (entry == null) {
            return null;
        }
        if (!begun && articles.isSampling()) {
            begun = true;
            readAhead(entry.size());
        }
        row = entry.row;
        return articles.place(entry.record, entry.row);
    }

    /** Returns the row of the record last returned. */
    Optional<TableRow> row() {
        return row;
    }

    private @Nullable Entry examine(@Nullable Entry entry) {
        if (entry == null) {
            articles.end();
        } else {
            articles.see(names, entry.record, entry.row);
        }
        return entry;
    }

    private void readAhead(long held) {
        long chars = held;
        while (articles.isPending() || (articles.isSampling() && hasRoom(chars) && mayWait())) {
            Entry entry = examine(readDeferringErrors());
            if (entry != null) {
                ahead.add(entry);
                chars += entry.size();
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
    private @Nullable Entry readDeferringErrors() {
        try {
            Entry entry = source.read();
            if (entry == null) {
                source = () -> null;
            }
            return entry;
        } catch (IOException | MalformedDataException e) {
            source = () -> {
                throw e;
            };
            return null;
        }
    }
}
