package org.parasift.cli.command.tokenizing;

import java.util.List;
import java.util.Optional;
import org.parasift.io.document.Format;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.io.internal.predictions.DetailedRecords;
import org.parasift.io.internal.predictions.PredictionRecords;
import org.parasift.io.internal.write.JsonRecords;
import org.parasift.io.internal.write.TableLines;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Tokenizes records and formats them as UTF-8. Thread-safe. */
final class TokenRecords {
    /** The most chars of text whose output is held in memory. JSON is up to 100 times as long as its text. */
    private static final int LONGEST_HELD = 1 << 16;

    /** The bytes of a longer record that are written at a time. */
    private static final int PIECE = 1 << 16;

    /** Holds the place of the tokens in a formatted record. JSON never contains this character unescaped. */
    private static final String TOKENS = "\0";

    /** Receives output piece by piece. */
    @FunctionalInterface
    interface Output<E extends Exception> {
        void write(byte[] piece) throws E;
    }

    private final OutputFormat format;
    private final TableLines table;
    private final ThreadLocal<ParagraphTokens> cursors = ThreadLocal.withInitial(ParagraphTokens::new);
    private final ThreadLocal<OutputBuffer> buffers = ThreadLocal.withInitial(OutputBuffer::new);

    TokenRecords(OutputFormat format) {
        this.format = format;
        this.table = new TableLines(format == OutputFormat.TSV ? '\t' : ',');
    }

    /** Returns the header line, or an empty string if the format has none. */
    String header() {
        boolean isTable = format == OutputFormat.CSV || format == OutputFormat.TSV;
        return isTable ? row("id", "paragraph", "start", "end", "kind", "token", "text") : "";
    }

    /** Formats a record, unless it is so long that it should be {@linkplain #writeInPieces written in pieces}. */
    Optional<byte[]> formatIfShort(InputDocument document) {
        if (document instanceof InputDocument.Text text && text.article().text().length() > LONGEST_HELD) {
            return Optional.empty();
        }
        return Optional.of(format(document, Integer.MAX_VALUE, piece -> {}));
    }

    /** Writes a record's tokens, or its failure. An element of a JSON array has no line feed. */
    <E extends Exception> void writeInPieces(InputDocument document, Output<E> out) throws E {
        out.write(format(document, PIECE, out));
    }

    /** Passes on the output whenever it exceeds {@code limit} bytes, and returns the rest. */
    private <E extends Exception> byte[] format(InputDocument document, int limit, Output<E> out) throws E {
        return switch (document) {
            case InputDocument.Text record -> formatTokens(record, limit, out);
            case InputDocument.Failed failed -> OutputBuffer.utf8(failure(failed));
        };
    }

    private <E extends Exception> byte[] formatTokens(InputDocument.Text record, int limit, Output<E> out) throws E {
        String frame = frame(record);
        int place = frame.lastIndexOf(TOKENS);
        OutputBuffer buffer = buffers.get();
        buffer.clear();
        if (place > limit) {
            out.write(OutputBuffer.utf8(frame.substring(0, place)));
        } else {
            buffer.append(frame.substring(0, place));
        }
        TokenFormat tokenFormat = tokenFormat(record);
        ParagraphTokens tokens = cursors.get();
        tokens.open(record.article().text());
        for (Paragraph paragraph : paragraphs(record)) {
            tokenFormat.start(paragraph.index(), buffer);
            tokens.over(paragraph);
            while (fill(buffer, limit, tokens, tokenFormat)) {
                out.write(buffer.take());
            }
        }
        return buffer.append(frame.substring(place + 1)).take();
    }

    /** Appends tokens, and returns true if it stops because the buffer exceeds the limit. */
    private static boolean fill(OutputBuffer buffer, int limit, ParagraphTokens tokens, TokenFormat format) {
        while (buffer.size() <= limit) {
            if (!tokens.next()) {
                return false;
            }
            format.append(tokens, buffer);
        }
        return true;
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

    /** Returns a record's output with {@link #TOKENS} in place of its tokens. */
    private String frame(InputDocument.Text record) {
        return switch (format) {
            case TEXT -> TOKENS + "\n";
            case CSV, TSV -> TOKENS;
            case JSONL -> jsonLine(record);
            case JSON -> {
                String line = jsonLine(record);
                yield line.substring(0, line.length() - 1);
            }
        };
    }

    private static String jsonLine(InputDocument.Text record) {
        JsonWriter ours = DetailedRecords.withExtracted(JsonRecords.ok(record), record);
        return JsonRecords.done(record, Optional.empty(), ours.putJson("tokens", "[" + TOKENS + "]"));
    }

    private TokenFormat tokenFormat(InputDocument.Text record) {
        return switch (format) {
            case TEXT -> new TokenFormat.Lines();
            case CSV, TSV -> new TokenFormat.Rows(table, record.id());
            case JSONL, JSON -> new TokenFormat.Json();
        };
    }

    /** The reader's paragraph of a line leaves out fastText's labels, which only a model must not see. */
    private static List<Paragraph> paragraphs(InputDocument.Text record) {
        Article article = record.article();
        return record.origin().format() == Format.LINES && !article.text().isEmpty()
                ? List.of(new Paragraph(0, 0, 0, article.text().length()))
                : article.paragraphs();
    }

    private String row(Object... values) {
        return TokenFormat.Rows.row(table, values);
    }
}
