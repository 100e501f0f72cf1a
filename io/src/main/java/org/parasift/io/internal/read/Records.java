package org.parasift.io.internal.read;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.Origin.ParagraphRow;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.document.Remainder;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.files.FileId;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.files.Partition;
import org.parasift.io.internal.markup.FieldMarkup;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.record.ArticleNames;
import org.parasift.io.internal.record.ArticleRows;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.SourceRecord;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.DamagedException;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/**
 * Converts table rows and JSON objects to documents. Rows that name their article are grouped into articles; otherwise
 * each record is a separate text.
 */
final class Records extends DocumentReader {
    /** The number of chars buffered to group rows into articles, reduced for small heaps. */
    private static final long HELD = Math.min(16L << 20, Runtime.getRuntime().maxMemory() / 32);

    private static final int LONGEST_ID = 300;

    private final DataReader reader;
    private final FieldMarkup markup;
    private ArticleRows articles;
    private final Format format;
    private boolean ended;

    /** What ended the file. It is reported after the rows before it, which may still wait for the rest of their article. */
    private @Nullable MalformedDataException damage;

    /** Null unless {@link ReadSettings#rowsInContext} is set. */
    private final @Nullable ContextBuffer context;

    /** The start of the id of a record that has none. Partitions have files of the same name, so it has their folders. */
    private final String idPrefix;

    /** A separate text that follows paragraph rows, as on another sheet. It waits until their articles are returned. */
    private @Nullable InputDocument waiting;

    /** The table rows of each unfinished article, in file order. */
    private final Map<String, List<HeldRow>> heldRows = new HashMap<>();

    private record HeldRow(DataRecord record, SourceRecord source, long position) {}

    /** The same rows of all articles in file order, in which they are restored even if articles are interleaved. */
    private final Deque<SourceRecord> heldSources = new ArrayDeque<>();

    private long heldBytes;
    private long position;

    /** Wraps a reader of JSON or of a table in the given format, which converts HTML with {@code markup}. */
    Records(
            DataReader reader,
            FieldMarkup markup,
            String name,
            FileId fileId,
            Partition partition,
            Format format,
            ReadSettings options) {
        super(reader, name, options, reader.notices());
        this.reader = reader;
        this.markup = markup;
        this.articles = emptyArticles(options);
        this.format = format;
        this.context = options.rowsInContext() ? new ContextBuffer(HELD, options, InputFiles.shown(name)) : null;
        boolean partitioned = format == Format.PARQUET || !partition.columns().isEmpty();
        this.idPrefix = fileId.numberedOr((partitioned ? partition.folders() : "") + InputFiles.id(name));
        if (partitioned && format != Format.PARQUET) {
            notices.add("partition columns in folder names are copied only to Parquet rows", InputFiles.shown(name));
        }
    }

    private static ArticleRows emptyArticles(ReadSettings options) {
        return new ArticleRows(HELD, options.largestRecord());
    }

    @Override
    public @Nullable InputDocument next() throws IOException {
        InputDocument next = context == null ? nextArticle() : nextRow(context);
        if (next == null && damage != null) {
            throw damage;
        }
        return next;
    }

    private @Nullable InputDocument nextArticle() throws IOException {
        while (waiting == null && !ended && !articles.isFull() && heldBytes <= 2 * HELD + options.largestRecord()) {
            DataRecord record = read();
            if (record == null) {
                ended = true;
            } else if (reader.inArticles()) {
                articles.add(record);
                hold(record);
            } else {
                waiting = text(record);
            }
        }
        ArticleRows.Rows rows = articles.remove();
        if (rows != null) {
            return article(rows);
        }
        if (position > 0) {
            articles = emptyArticles(options);
            position = 0;
        }
        InputDocument next = waiting;
        waiting = null;
        return next;
    }

    private @Nullable InputDocument nextRow(ContextBuffer buffer) throws IOException {
        while (!ended && buffer.needsMore()) {
            DataRecord record = read();
            if (record == null) {
                ended = true;
            } else {
                buffer.add(record, text(record), reader);
            }
        }
        return buffer.remove();
    }

    /** Returns the next record, or null at the end of the file or at damage that ends it. */
    private @Nullable DataRecord read() throws IOException {
        try {
            return reader.next();
        } catch (MalformedDataException e) {
            if (!e.problem().leavesRestUnread()) {
                throw e;
            }
            damage = e;
        } catch (DamagedException e) {
            damage = new MalformedDataException(0, IoMessages.problemOf(e).endingFile());
        }
        return null;
    }

    private void hold(DataRecord record) {
        record.source().ifPresent(source -> {
            heldRows.computeIfAbsent(record.text(Field.ARTICLE), key -> new ArrayList<>())
                    .add(new HeldRow(record, source, position++));
            heldSources.add(source);
            heldBytes += source.size();
        });
    }

    private InputDocument text(DataRecord record) {
        Origin source = record.source().map(emptyOrigin()::withRecord).orElseGet(this::emptyOrigin);
        String own = record.text(Field.ID);
        String byNumber = idPrefix + record.number();
        Origin origin = own.isBlank() ? source : identified(source, own, byNumber);
        String id = own.isBlank() ? byNumber : origin.qualifiedIdOr(own);
        Phrase where = reader.place(record.line());
        if (record.problem().isPresent()) {
            Problem problem = record.problem().get().at(where);
            return new InputDocument.Failed(
                    id, own.isBlank() ? problem : problem.and("its id is " + Quoting.quote(id)), origin);
        }

        String text = record.text(Field.TEXT);
        if (options.emptyRows()
                && record.source().isPresent()
                && ParagraphSplitter.trim(text).isEmpty()) {
            return new InputDocument.Text(id, ParagraphSplitter.split(id, text), origin);
        }
        if (options.wholeRecords() && !options.whole() && text.strip().lines().count() > 1) {
            notices.add("several lines classified as one text, as in training", where);
        }
        Origin marked = markup.takePage(id, origin.value())
                .map(origin::withPage)
                .orElseGet(() -> options.markdown() ? origin.withStructureIn(id, origin.value(), text) : origin);
        InputDocument document = InputDocument.of(id, text, options.whole() || options.wholeRecords(), where, marked);
        return document instanceof InputDocument.Failed failure
                ? new InputDocument.Failed(id, failure.problem(), origin)
                : document;
    }

    private Origin emptyOrigin() {
        Charset charset = reader.charset();
        boolean isUtf8 = !charset.canEncode() || charset.equals(StandardCharsets.UTF_8);
        return new Origin(name, "", format, false, isUtf8 ? "" : charset.name());
    }

    private InputDocument article(ArticleRows.Rows rows) {
        String article = isId(rows.article()) ? rows.article() : idPrefix + rows.line();
        Origin empty = identified(emptyOrigin(), ArticleNames.original(article), idPrefix + rows.number());
        String id = empty.qualifiedIdOr(article);
        List<HeldRow> own = Objects.requireNonNullElse(heldRows.remove(rows.article()), List.of());
        // Line numbers repeat across sheets, and one JSON line may hold a whole table.
        IdentityHashMap<DataRecord, Integer> indices = new IdentityHashMap<>();
        List<String> paragraphs = new ArrayList<>();
        try {
            for (DataRecord row : rows.records()) {
                String text = ParagraphSplitter.trim(row.text(Field.TEXT));
                if (!text.isEmpty()) {
                    indices.put(row, paragraphs.size());
                    paragraphs.add(text);
                } else if (!options.emptyRows()) {
                    notices.skip("a paragraph without text", where(row.line()));
                }
            }
        } catch (MalformedDataException e) {
            return new InputDocument.Failed(id, e.problem().at(where(e.line())), origin(empty, own, indices));
        }
        Origin origin = origin(empty, own, indices);
        return paragraphs.isEmpty() && !options.emptyRows()
                ? new InputDocument.Failed(
                        id,
                        Problem.of("no paragraph", "a text that is not blank").at(where(rows.line())),
                        origin)
                : new InputDocument.Text(id, Article.of(id, paragraphs), origin);
    }

    /** Releases the rows of an article, given the paragraph index of each one that has a text. */
    private Origin origin(Origin empty, List<HeldRow> rows, IdentityHashMap<DataRecord, Integer> indices) {
        List<ParagraphRow> places = new ArrayList<>();
        for (HeldRow held : rows) {
            heldBytes -= held.source().size();
            places.add(
                    new ParagraphRow(indices.getOrDefault(held.record(), -1), held.position(), heldSources.remove()));
        }
        return empty.withRecords(rows.stream().map(HeldRow::source).toList(), places);
    }

    /** Returns false for the whole text of an article, by which some tables name it beside each sentence. */
    private static boolean isId(String article) {
        return !article.isEmpty()
                && article.indexOf('\n') < 0
                && (article.length() <= LONGEST_ID || article.indexOf(' ') < 0);
    }

    @Override
    public Optional<TableRow.Header> header() {
        return reader.header();
    }

    private Phrase where(long line) {
        return Phrase.line(InputFiles.shown(name), line);
    }

    @Override
    public long replaced() {
        return reader.replaced();
    }

    @Override
    public Remainder remainder() {
        return new Remainder(emptyOrigin(), reader.rest(), reader.restOfTable());
    }
}
