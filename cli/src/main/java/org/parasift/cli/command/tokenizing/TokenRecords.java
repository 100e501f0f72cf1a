package org.parasift.cli.command.tokenizing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.parasift.io.document.Document;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.write.JsonRecords;
import org.parasift.io.internal.write.PredictionRecords;
import org.parasift.io.internal.write.TableLines;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.Token;
import org.parasift.token.Tokenizer;
import org.parasift.train.io.JsonWriter;

/** Tokenizes records and formats their tokens. Immutable. */
final class TokenRecords {
    private final OutputFormat format;
    private final TableLines table;

    TokenRecords(OutputFormat format) {
        this.format = format;
        this.table = new TableLines(format == OutputFormat.TSV ? '\t' : ',');
    }

    /** Returns the header line, or an empty string if the format has none. */
    String header() {
        boolean isTable = format == OutputFormat.CSV || format == OutputFormat.TSV;
        return isTable ? row("id", "paragraph", "start", "end", "kind", "token", "text") : "";
    }

    /** Formats a record's tokens, or its failure. */
    String of(Document document) {
        if (!(document instanceof Document.Text text)) {
            return failure((Document.Failed) document);
        }
        return switch (format) {
            case TEXT -> lines(text.article());
            case CSV, TSV -> rows(text);
            case JSONL, JSON -> json(text);
        };
    }

    /** The empty line keeps plain output aligned with an input that has one text per line. */
    private String failure(Document.Failed failed) {
        return switch (format) {
            case TEXT -> "\n";
            case CSV, TSV -> row(failed.id(), "", "", "", PredictionRecords.ERROR, "", failed.reason());
            case JSONL, JSON -> JsonRecords.failed(failed.id(), failed.reason());
        };
    }

    private static String lines(Article article) {
        StringJoiner lines = new StringJoiner("\n", "", "\n");
        for (Paragraph paragraph : article.paragraphs()) {
            StringJoiner line = new StringJoiner(" ");
            for (Token token : tokens(article, paragraph)) {
                line.add(token.text().strip()); // a zero-width joiner attaches an emoji to the space before it
            }
            lines.add(line.toString());
        }
        return lines.toString();
    }

    private String rows(Document.Text record) {
        Article article = record.article();
        StringBuilder rows = new StringBuilder();
        for (Paragraph paragraph : article.paragraphs()) {
            for (Token token : tokens(article, paragraph)) {
                table.append(
                        rows,
                        record.id(),
                        paragraph.index(),
                        token.start(),
                        token.end(),
                        token.kind(),
                        token.text(),
                        article.text().substring(token.start(), token.end()));
            }
        }
        return rows.toString();
    }

    private static String json(Document.Text record) {
        Article article = record.article();
        List<JsonWriter> objects = new ArrayList<>();
        for (Paragraph paragraph : article.paragraphs()) {
            for (Token token : tokens(article, paragraph)) {
                objects.add(new JsonWriter()
                        .put("paragraph", paragraph.index())
                        .put("start", token.start())
                        .put("end", token.end())
                        .put("kind", token.kind().name())
                        .put("token", token.text())
                        .put("text", article.text().substring(token.start(), token.end())));
            }
        }
        return JsonRecords.done(record, Optional.empty(), JsonRecords.ok(record).put("tokens", objects));
    }

    /** Returns a paragraph's tokens, with offsets into the article's text. */
    private static List<Token> tokens(Article article, Paragraph paragraph) {
        int shift = paragraph.start();
        return Tokenizer.standard().tokenize(article.text().substring(shift, paragraph.end())).stream()
                .map(token ->
                        new Token(token.start() + shift, token.end() + shift, token.kind(), token.hash(), token.text()))
                .toList();
    }

    private String row(Object... values) {
        StringBuilder row = new StringBuilder();
        table.append(row, values);
        return row.toString();
    }
}
