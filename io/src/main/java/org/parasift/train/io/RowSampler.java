package org.parasift.train.io;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Hands out the records of a table, first reading ahead if only the data can tell whether rows are paragraphs. */
final class RowSampler {
    private static final int ROWS = 1000;
    private static final int CHARS = 1 << 20;

    private final ArticleFields articles;
    private final Source source;
    private final Supplier<Optional<TableRow>> lastRead;
    private final BooleanSupplier stalled;
    private final Deque<Buffered> ahead = new ArrayDeque<>();
    private @Nullable Exception failure;
    private Optional<TableRow> row = Optional.empty();
    private boolean begun;

    interface Source {
        @Nullable
        DataRecord read() throws IOException;
    }

    private record Buffered(DataRecord record, Optional<TableRow> row) {}

    RowSampler(ArticleFields articles, Source source, Supplier<Optional<TableRow>> lastRead, BooleanSupplier stalled) {
        this.stalled = stalled;
        this.articles = articles;
        this.source = source;
        this.lastRead = lastRead;
    }

    @Nullable
    DataRecord next(Map<Field, String> names) throws IOException {
        if (!begun && articles.needsSample(names)) {
            sample();
        }
        begun = true;
        Buffered buffered = ahead.poll();
        if (buffered == null && failure instanceof IOException deferred) {
            throw deferred;
        }
        if (buffered == null && failure instanceof MalformedDataException deferred) {
            throw deferred;
        }
        DataRecord record = buffered == null ? source.read() : buffered.record();
        row = buffered == null ? lastRead.get() : buffered.row();
        if (record != null) {
            articles.see(names, record.values(), record.line());
        }
        return record;
    }

    /** Returns the row of the record last returned. */
    Optional<TableRow> row() {
        return row;
    }

    private void sample() {
        long chars = 0;
        try {
            for (DataRecord record = source.read(); record != null; record = source.read()) {
                ahead.add(new Buffered(record, lastRead.get()));
                chars += lastRead.get().map(TableRow::size).orElse((long)
                        record.text(Field.TEXT).length());
                if (ahead.size() == ROWS || chars > CHARS || stalled.getAsBoolean()) {
                    break;
                }
            }
        } catch (IOException | MalformedDataException e) {
            failure = e;
        }
        articles.sample(ahead.stream().map(Buffered::record).toList());
    }
}
