package org.parasift.train.io;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Hands out the records of a table, first reading ahead if only the data can tell whether rows are paragraphs. */
final class RowSampler {
    private static final int ROWS = 1000;
    private static final int CHARS = 1 << 20;

    private final ArticleFields articles;
    private final Map<Field, String> names;
    private final BooleanSupplier stalled;
    private final Deque<Entry> ahead = new ArrayDeque<>();
    private Source source;
    private Optional<TableRow> row = Optional.empty();
    private boolean begun;

    interface Source {
        @Nullable
        Entry read() throws IOException;
    }

    record Entry(DataRecord record, Optional<TableRow> row) {}

    RowSampler(ArticleFields articles, Map<Field, String> names, Source source, BooleanSupplier stalled) {
        this.stalled = stalled;
        this.articles = articles;
        this.source = source;
        this.names = names;
    }

    @Nullable
    DataRecord next() throws IOException {
        if (!begun && articles.needsSample(names)) {
            sample();
        }
        begun = true;
        Entry entry = ahead.isEmpty() ? source.read() : ahead.remove();
        if (entry == null) {
            return null;
        }
        row = entry.row;
        articles.see(names, entry.record.values(), entry.record.line());
        return entry.record;
    }

    /** Returns the row of the record last returned. */
    Optional<TableRow> row() {
        return row;
    }

    private void sample() {
        long chars = 0;
        try {
            for (Entry entry = source.read(); entry != null; entry = source.read()) {
                ahead.add(entry);
                chars += entry.row.isPresent()
                        ? entry.row.get().size()
                        : entry.record.text(Field.TEXT).length();
                if (ahead.size() == ROWS || chars > CHARS || stalled.getAsBoolean()) {
                    break;
                }
            }
        } catch (IOException | MalformedDataException e) {
            source = () -> {
                throw e; // after the rows before it
            };
        }
        articles.sample(ahead.stream().map(Entry::record).toList());
    }
}
