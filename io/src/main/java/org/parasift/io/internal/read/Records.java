package org.parasift.io.internal.read;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Document;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.document.ReadOptions;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.io.ArticleRows;
import org.parasift.train.io.DataReader;
import org.parasift.train.io.DataRecord;
import org.parasift.train.io.Field;
import org.parasift.train.io.JsonObject;
import org.parasift.train.io.MalformedDataException;
import org.parasift.train.io.TableRow;

/**
 * Converts table rows and JSON objects to documents. Rows with article and paragraph columns are grouped into articles; otherwise
 * each record is a separate text.
 */
final class Records extends DocumentReader {
    /** The number of chars buffered to group rows into articles, reduced for small heaps. */
    private static final long HELD = Math.min(16L << 20, Runtime.getRuntime().maxMemory() / 32);

    private final DataReader reader;
    private final ArticleRows articles;
    private final Format format;
    private boolean ended;

    /** The table rows of each unfinished article, by line. */
    private final Map<String, Map<Long, TableRow>> heldRows = new HashMap<>();

    /** The bytes of those rows. They are handed out in file order, so that interleaved articles can be restored. */
    private final Deque<String> heldSources = new ArrayDeque<>();

    private long heldBytes;
    private long position;
    private String lastArticle = "";

    /** Wraps a reader of JSON or of a table in the given format. */
    Records(DataReader reader, String name, Format format, ReadOptions options) {
        super(reader, name, options, reader.notices());
        this.reader = reader;
        this.articles = new ArticleRows(
                HELD, options.largestRecord(), options.paragraph().isEmpty());
        this.format = format;
    }

    @Override
    public @Nullable Document next() throws IOException {
        while (!ended && !articles.isFull() && heldBytes <= 2 * HELD + options.largestRecord()) {
            DataRecord record = reader.next();
            if (record == null) {
                ended = true;
            } else if (reader.inArticles()) {
                articles.add(record);
                hold(record);
            } else {
                return text(record);
            }
        }
        ArticleRows.Rows rows = articles.remove();
        return rows == null ? null : article(rows);
    }

    private void hold(DataRecord record) {
        lastArticle = record.text(Field.ARTICLE).isBlank() ? lastArticle : record.text(Field.ARTICLE);
        reader.row().ifPresent(row -> {
            heldRows.computeIfAbsent(lastArticle, key -> new LinkedHashMap<>()).put(record.line(), row.at(position++));
            heldSources.add(row.source());
            heldBytes += row.size();
        });
    }

    private Document text(DataRecord record) {
        List<TableRow> rows = reader.row().stream().toList();
        String id = record.value(Field.ID).orElse(InputFiles.id(name) + ":" + record.number());
        String where = where(record.line());
        if (!record.wrong().isEmpty()) {
            return new Document.Failed(id, where + ": " + record.wrong(), record.source(), rows);
        }
        Document.Origin origin = new Document.Origin(
                        name, "", format, false, encoding(rows, record.json()), record.json())
                .withRows(rows, List.of());
        String text = record.text(Field.TEXT);
        if (options.emptyRows()
                && (!rows.isEmpty() || record.json().isPresent())
                && ParagraphSplitter.trim(text).isEmpty()) {
            return new Document.Text(id, ParagraphSplitter.split(id, text), origin);
        }
        if (options.wholeRecords() && !options.whole() && text.strip().lines().count() > 1) {
            notices.add("several lines classified as one text, as in training", where);
        }
        Document document = Document.of(id, text, options.whole() || options.wholeRecords(), where, origin);
        return document instanceof Document.Failed failure
                ? new Document.Failed(
                        id, failure.reason(), record.json().map(this::source).orElse(""), rows)
                : document;
    }

    private String source(JsonObject json) {
        return Base64.getEncoder().encodeToString(json.original().getBytes(charset()));
    }

    private Charset charset() {
        return reader.charset().canEncode() ? reader.charset() : StandardCharsets.UTF_8;
    }

    /** Returns the charset in which a record is restored, or an empty string for UTF-8. */
    private String encoding(List<TableRow> rows, Optional<JsonObject> json) {
        boolean restorable =
                json.isPresent() || (!rows.isEmpty() && !rows.get(0).source().isEmpty());
        return restorable && !charset().equals(StandardCharsets.UTF_8)
                ? charset().name()
                : "";
    }

    private Document article(ArticleRows.Rows rows) {
        String id = rows.article().isEmpty() ? InputFiles.id(name) + ":" + rows.line() : rows.article();
        Map<Long, TableRow> own = Objects.requireNonNullElse(heldRows.remove(rows.article()), Map.of());
        List<TableRow> table = new ArrayList<>();
        for (TableRow row : own.values()) {
            heldBytes -= row.size();
            table.add(row.withSource(heldSources.remove()));
        }
        Map<Long, Integer> indices = new HashMap<>();
        List<String> paragraphs = new ArrayList<>();
        try {
            for (DataRecord row : rows.records()) {
                String text = ParagraphSplitter.trim(row.text(Field.TEXT));
                if (text.isEmpty()) {
                    if (!options.emptyRows()) {
                        notices.skip("a paragraph without text", "", where(row.line()));
                    }
                } else {
                    indices.put(row.line(), paragraphs.size());
                    paragraphs.add(text);
                }
            }
        } catch (MalformedDataException e) {
            return new Document.Failed(
                    id,
                    String.valueOf(
                            InvalidInputException.in(InputFiles.shown(name), e).getMessage()),
                    "",
                    table);
        }
        List<Integer> order = own.keySet().stream()
                .map(line -> indices.getOrDefault(line, -1))
                .toList();
        return paragraphs.isEmpty() && !options.emptyRows()
                ? new Document.Failed(
                        id, where(rows.line()) + ": no paragraph (expected a text that is not blank)", "", table)
                : new Document.Text(
                        id,
                        Article.of(id, paragraphs),
                        new Document.Origin(
                                        name, "", format, false, encoding(table, Optional.empty()), Optional.empty())
                                .withRows(table, order));
    }

    @Override
    public Optional<TableRow.Header> header() {
        return reader.header();
    }

    private String where(long line) {
        return InputFiles.shown(name) + ":" + line;
    }

    @Override
    public long replaced() {
        return reader.replaced();
    }

    @Override
    public String blank() {
        return reader.rest();
    }
}
