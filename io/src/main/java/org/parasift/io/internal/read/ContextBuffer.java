package org.parasift.io.internal.read;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.record.ArticleRows;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/**
 * Holds rows until their articles are complete, and returns them in file order as {@link RowInContext}. An article may
 * lack some paragraphs, but its rows fail if their order is unclear. Not thread-safe.
 */
final class ContextBuffer {
    /** The estimated memory of a row besides its values, in chars. */
    private static final int OVERHEAD = 200;

    private final long capacity;
    private final String file;
    private final ArticleRows articles;
    private final Deque<Slot> slots = new ArrayDeque<>();

    /** The rows of each unfinished article, in file order. */
    private final Map<String, List<Slot>> unfinished = new HashMap<>();

    private long size;

    private static final class Slot {
        final DataRecord record;
        final long size;
        InputDocument document;
        boolean waits;

        Slot(DataRecord record, InputDocument document, long size) {
            this.record = record;
            this.document = document;
            this.size = size;
        }
    }

    /** Creates a buffer for {@code capacity} chars; {@code file} is for messages. */
    ContextBuffer(long capacity, ReadSettings options, String file) {
        this.capacity = capacity;
        this.file = file;
        this.articles = new ArticleRows(Long.MAX_VALUE, options.largestRecord()).allowingGaps();
    }

    /** Adds the record that a reader has just returned, with its document as a separate text. */
    void add(DataRecord record, InputDocument document, DataReader reader) {
        long chars = record.size();
        Slot slot = new Slot(record, document, chars + OVERHEAD);
        slots.add(slot);
        size += slot.size;
        if (reader.inArticles() && !record.text(Field.PARAGRAPH).isBlank()) {
            slot.waits = true;
            articles.add(record);
            unfinished
                    .computeIfAbsent(record.text(Field.ARTICLE), name -> new ArrayList<>())
                    .add(slot);
        }
    }

    /** Returns whether more rows should be added, if there are any, before the first is removed. */
    boolean needsMore() {
        return slots.isEmpty() || (slots.element().waits && size <= capacity);
    }

    /** Removes the first row, or returns null if there is none. */
    @Nullable
    InputDocument remove() {
        Slot first = slots.poll();
        if (first == null) {
            return null;
        }
        if (first.waits) {
            finish(Objects.requireNonNull(articles.remove()));
        }
        size -= first.size;
        return first.document;
    }

    private void finish(ArticleRows.Rows rows) {
        List<Slot> inFileOrder = Objects.requireNonNull(unfinished.remove(rows.article()));
        IdentityHashMap<DataRecord, Slot> byRecord = new IdentityHashMap<>();
        for (Slot slot : inFileOrder) {
            slot.waits = false;
            byRecord.put(slot.record, slot);
        }
        try {
            List<Slot> paragraphs = rows.records().stream()
                    .filter(record -> !text(record).isEmpty())
                    .map(byRecord::get)
                    .toList();
            join(rows.article(), inFileOrder.getFirst(), paragraphs);
        } catch (MalformedDataException e) {
            Problem problem = e.problem().at(file, e.line());
            for (Slot slot : inFileOrder) {
                if (slot.document instanceof InputDocument.Text row) {
                    slot.document = row.failed(problem);
                }
            }
        }
    }

    private static void join(String id, Slot first, List<Slot> paragraphs) {
        if (paragraphs.isEmpty() || !(first.document instanceof InputDocument.Text firstRow)) {
            return;
        }
        List<String> texts = paragraphs.stream().map(slot -> text(slot.record)).toList();
        InputDocument.Text article = new InputDocument.Text(id, Article.of(id, texts), firstRow.origin());
        for (int i = 0; i < paragraphs.size(); i++) {
            Slot slot = paragraphs.get(i);
            if (slot.document instanceof InputDocument.Text row) {
                slot.document = new RowInContext(row, article, i).toDocument();
            }
        }
    }

    private static String text(DataRecord record) {
        return ParagraphSplitter.trim(record.text(Field.TEXT));
    }
}
