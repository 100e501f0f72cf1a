package org.parasift.cli.command.tokenizing;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.io.document.Format;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.data.JsonWriter;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.write.DetailedRecords;
import org.parasift.io.internal.write.JsonRecords;
import org.parasift.io.internal.write.PredictionRecords;
import org.parasift.io.internal.write.TableLines;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.Token;
import org.parasift.token.TokenCursor;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokenizer;

/** Tokenizes records and formats their tokens. Immutable. */
final class TokenRecords {
    /** The most chars of text whose output is held in memory. JSON is up to 100 times as long as its text. */
    private static final int LONGEST_HELD = 1 << 16;

    /** Holds the place of the tokens in a formatted record. JSON never contains this character unescaped. */
    private static final String TOKENS = "\0";

    /** Matches a label of fastText, which must keep its case and punctuation. */
    private static final Pattern LABEL = Pattern.compile("(?<![^\\s,])__label__[^\\s,]++");

    private static final ThreadLocal<TokenCursor> CURSORS = ThreadLocal.withInitial(Tokenizer.standard()::cursor);

    /** Receives output piece by piece. */
    @FunctionalInterface
    interface Output<E extends Exception> {
        void write(String piece) throws E;
    }

    @FunctionalInterface
    private interface TokenAction<E extends Exception> {
        void accept(Token token) throws E;
    }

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

    /** Formats a record, unless it is so long that it should be {@linkplain #write written} in pieces. */
    Optional<String> formatIfShort(InputDocument document) {
        if (document instanceof InputDocument.Text text && text.article().text().length() > LONGEST_HELD) {
            return Optional.empty();
        }
        StringBuilder record = new StringBuilder();
        write(document, record::append);
        return Optional.of(record.toString());
    }

    /** Writes a record's tokens, or its failure. An element of a JSON array has no line feed. */
    <E extends Exception> void write(InputDocument document, Output<E> out) throws E {
        if (!(document instanceof InputDocument.Text text)) {
            out.write(failure((InputDocument.Failed) document));
            return;
        }
        switch (format) {
            case TEXT -> writeLines(text, out);
            case CSV, TSV -> writeRows(text, out);
            case JSONL, JSON -> writeJson(text, out);
        }
    }

    /** The empty line keeps plain output aligned with an input that has one text per line. */
    private String failure(InputDocument.Failed failed) {
        return switch (format) {
            case TEXT -> "\n";
            case CSV, TSV -> row(failed.id(), "", "", "", PredictionRecords.ERROR, "", failed.reason());
            case JSONL -> JsonRecords.failed(failed.id(), failed.reason());
            case JSON -> JsonRecords.failed(failed.id(), failed.reason()).stripTrailing();
        };
    }

    private static <E extends Exception> void writeLines(InputDocument.Text record, Output<E> out) throws E {
        Delimiter lines = new Delimiter("\n");
        for (Paragraph paragraph : paragraphs(record)) {
            out.write(lines.next());
            Delimiter spaces = new Delimiter(" ");
            // A zero-width joiner attaches an emoji to the space before it.
            tokenize(
                    record,
                    paragraph,
                    token -> out.write(spaces.next() + token.text().strip()));
        }
        out.write("\n");
    }

    private <E extends Exception> void writeRows(InputDocument.Text record, Output<E> out) throws E {
        for (Paragraph paragraph : paragraphs(record)) {
            tokenize(
                    record,
                    paragraph,
                    token -> out.write(row(
                            record.id(),
                            paragraph.index(),
                            token.start(),
                            token.end(),
                            token.kind(),
                            token.text(),
                            written(record, token))));
        }
    }

    private <E extends Exception> void writeJson(InputDocument.Text record, Output<E> out) throws E {
        JsonWriter ours = DetailedRecords.withExtracted(JsonRecords.ok(record), record);
        String line = JsonRecords.done(record, Optional.empty(), ours.putJson("tokens", "[" + TOKENS + "]"));
        int place = line.lastIndexOf(TOKENS);
        out.write(line.substring(0, place));
        Delimiter commas = new Delimiter(", ");
        for (Paragraph paragraph : paragraphs(record)) {
            tokenize(
                    record,
                    paragraph,
                    token -> out.write(commas.next()
                            + new JsonWriter()
                                    .put("paragraph", paragraph.index())
                                    .put("start", token.start())
                                    .put("end", token.end())
                                    .put("kind", token.kind().name())
                                    .put("token", token.text())
                                    .put("text", written(record, token))));
        }
        out.write(line.substring(place + 1, line.length() - (format == OutputFormat.JSON ? 1 : 0)));
    }

    /** The reader's paragraph of a line leaves out fastText's labels, which only a model must not see. */
    private static List<Paragraph> paragraphs(InputDocument.Text record) {
        Article article = record.article();
        return record.origin().format() == Format.LINES && !article.text().isEmpty()
                ? List.of(new Paragraph(0, 0, 0, article.text().length()))
                : article.paragraphs();
    }

    /** Passes on a paragraph's tokens, with offsets into the article's text. */
    private static <E extends Exception> void tokenize(
            InputDocument.Text record, Paragraph paragraph, TokenAction<E> action) throws E {
        String text = record.article().text();
        int start = paragraph.start();
        Matcher label = LABEL.matcher(text).region(start, paragraph.end());
        while (label.find()) {
            tokenize(text, start, label.start(), action);
            action.accept(new Token(
                    label.start(), label.end(), TokenKind.WORD, Tokenizer.hash(label.group()), label.group()));
            start = label.end();
        }
        tokenize(text, start, paragraph.end(), action);
    }

    private static <E extends Exception> void tokenize(String text, int start, int end, TokenAction<E> action)
            throws E {
        TokenCursor cursor = CURSORS.get().over(text, start, end);
        while (cursor.next()) {
            action.accept(new Token(cursor.start(), cursor.end(), cursor.kind(), cursor.hash(), cursor.text()));
        }
    }

    private static String written(InputDocument.Text record, Token token) {
        return record.article().text().substring(token.start(), token.end());
    }

    private String row(Object... values) {
        StringBuilder row = new StringBuilder();
        table.append(row, values);
        return row.toString();
    }

    /** Gives nothing before the first item, and a delimiter before every other. */
    private static final class Delimiter {
        private final String delimiter;
        private boolean started;

        Delimiter(String delimiter) {
            this.delimiter = delimiter;
        }

        String next() {
            String next = started ? delimiter : "";
            started = true;
            return next;
        }
    }
}
