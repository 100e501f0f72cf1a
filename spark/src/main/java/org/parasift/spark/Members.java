package org.parasift.spark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.apache.spark.api.java.function.FlatMapFunction;
import org.jspecify.annotations.Nullable;
import org.parasift.io.Documents;
import org.parasift.io.document.Document;
import org.parasift.io.document.Format;

/** Yields the JSON objects of a slice for schema inference. A table yields only its first row, since all values are strings. */
final class Members implements FlatMapFunction<Slice, String> {
    private static final long serialVersionUID = 1;

    private final SliceReader reader;

    Members(SliceReader reader) {
        this.reader = reader;
    }

    @Override
    public Iterator<String> call(Slice slice) {
        return new Objects(slice);
    }

    private final class Objects implements Iterator<String> {
        private final Slice slice;
        private final ArrayDeque<String> files;
        private @Nullable Documents open;
        private @Nullable String ahead;

        Objects(Slice slice) {
            this.slice = slice;
            this.files = new ArrayDeque<>(slice.files());
        }

        @Override
        public boolean hasNext() {
            while (ahead == null && (open != null || !files.isEmpty())) {
                Documents documents = open == null ? reader.records(slice.only(files.remove())) : open;
                open = documents;
                Document document = documents.hasNext() ? documents.next() : null;
                ahead = document == null ? null : RecordRows.members(document);
                boolean last = document instanceof Document.Text text
                        && !List.of(Format.JSONL, Format.XLSX, Format.XML)
                                .contains(text.origin().format());
                if (document == null || last) {
                    close(documents);
                }
            }
            return ahead != null;
        }

        private void close(Documents documents) {
            open = null;
            try {
                documents.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public String next() {
            if (!hasNext() || ahead == null) {
                throw new NoSuchElementException("no more objects");
            }
            String next = ahead;
            ahead = null;
            return next;
        }
    }
}
