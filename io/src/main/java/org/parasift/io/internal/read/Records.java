package org.parasift.io.internal.read;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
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

/**
 * The records of a table or of JSON as documents. In a table with the columns of article and paragraph, the rows that name an
 * article are its paragraphs; else every record is a text of its own.
 */
final class Records extends DocumentReader {
    /** Chars of rows that are held to find those of one article; less where there is little memory. */
    private static final long HELD = Math.min(16L << 20, Runtime.getRuntime().maxMemory() / 32);

    private final DataReader reader;
    private final ArticleRows articles;
    private final Format format;
    private boolean ended;

    /** The records that a reader gives: JSON, or a table of this format. */
    Records(DataReader reader, String name, Format format, ReadOptions options) {
        super(reader, name, options, reader.notices());
        this.reader = reader;
        this.articles = new ArticleRows(
                HELD, options.largestRecord(), options.paragraph().isEmpty());
        this.format = format;
    }

    @Override
    public @Nullable Document next() throws IOException {
        while (!ended && !articles.isFull()) {
            DataRecord record = reader.next();
            if (record == null) {
                ended = true;
            } else if (reader.inArticles()) {
                articles.add(record);
            } else {
                return text(record);
            }
        }
        ArticleRows.Rows rows = articles.remove();
        return rows == null ? null : article(rows);
    }

    private Document text(DataRecord record) {
        String id = record.value(Field.ID).orElse(InputFiles.id(name) + ":" + record.number());
        String where = where(record.line());
        if (!record.wrong().isEmpty()) {
            return new Document.Failed(id, where + ": " + record.wrong(), record.source());
        }
        Document.Origin origin = new Document.Origin(name, "", format, false, "", record.json());
        String text = record.text(Field.TEXT);
        if (options.wholeRecords() && !options.whole() && text.strip().lines().count() > 1) {
            notices.add("several lines judged as one text, as the model was trained", where);
        }
        Document document = Document.of(id, text, options.whole() || options.wholeRecords(), where, origin);
        return document instanceof Document.Failed failure && record.json().isPresent()
                ? new Document.Failed(id, failure.reason(), source(record.json().get()))
                : document;
    }

    private static String source(JsonObject json) {
        return Base64.getEncoder().encodeToString(json.original().getBytes(StandardCharsets.UTF_8));
    }

    private Document article(ArticleRows.Rows rows) {
        String id = rows.article().isEmpty() ? InputFiles.id(name) + ":" + rows.line() : rows.article();
        List<String> paragraphs = new ArrayList<>();
        try {
            for (DataRecord row : rows.records()) {
                String text = ParagraphSplitter.trim(row.text(Field.TEXT));
                if (text.isEmpty()) {
                    notices.skip("a paragraph without text", "", where(row.line()));
                } else {
                    paragraphs.add(text);
                }
            }
        } catch (MalformedDataException e) {
            return new Document.Failed(
                    id,
                    String.valueOf(
                            InvalidInputException.in(InputFiles.shown(name), e).getMessage()));
        }
        return paragraphs.isEmpty()
                ? new Document.Failed(id, where(rows.line()) + ": no paragraph (expected a text that is not blank)")
                : new Document.Text(id, Article.of(id, paragraphs), origin(format));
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
