package org.parasift.io.internal.write;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.Verdict;
import org.parasift.io.document.Format;
import org.parasift.io.internal.data.Charsets;
import org.parasift.io.internal.data.JsonObject;
import org.parasift.io.internal.data.JsonWriter;
import org.parasift.io.internal.data.TableRow;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.numerals.NumberFormats;

/**
 * Formats the JSON line that {@code clean --removed} logs for a record, from which {@code restore} rebuilds the original.
 *
 * <pre>
 * {"id": "a1", "kept": 410, "original": 512, "spans": [{"index": 3, "start": 90, "end": 192, "label": "spam",
 *  "probability": 0.997585, "reason": "repeats earlier text", "text": "Read more …␊"}]}
 * </pre>
 *
 * {@code kept} and {@code original} count UTF-16 chars, including a byte order mark; {@code start} and {@code end} are
 * offsets into the original. JSON output adds {@code "to": "jsonl"} and, for JSON input, {@code at}: the start and end of the
 * text in its line, the offset of the last brace, and the line's length. {@code encoding} names the charset of input that was
 * not UTF-8. {@code before}, {@code lineEnd} and {@code literal} appear if they differ from the default. A record that could not
 * be processed has {@code "status": "error"} and, if it was a line, its bytes in Base64 as {@code source}. A record that was left
 * out of the output has {@code omitted} and {@code source}.
 *
 * <p>{@code heading} locates the title and the kept fields that were inserted above an article of a press export. Fields
 * below it are whatever exceeds the original's length.
 *
 * <p>For table output, {@code written} is the length of the record's output. {@code cell} and {@code separator} locate the
 * text in it, and {@code results} the added columns; a row that cannot be rebuilt that way has {@code source}. {@code earlier} and {@code earlierAt} hold a
 * replaced {@code parasift} field. {@code incomplete} marks a {@code source} that lacks an oversized row.
 *
 * <p>An article of JSON paragraph rows has {@code source}, and {@code lines} counts the lines of output that belong to it.
 *
 * <p>{@code crc32c} has the checksums of the record's output and of its original. In text output, {@code gap} counts the line
 * breaks that were added before the text, and {@code unmarked} says that its byte order mark was left out. {@link
 * RemovalLog} adds {@code inPlace}.
 */
public final class RemovedRecord {
    private RemovedRecord() {}

    /**
     * Formats the log line of a cleaned record.
     *
     * @param kept the length of the written text in chars
     * @param file its file in the output folder, or an empty string
     * @param asJson whether it was written as JSONL
     */
    public static String line(InputDocument.Text text, List<RemovedSpan> spans, int kept, String file, boolean asJson) {
        Origin origin = text.origin();
        boolean plain = isPlain(text);
        // Text output of a table or of JSON restores the texts only, in UTF-8.
        JsonWriter line = spans(text, spans, kept, file, asJson || plain ? origin.encoding() : "");
        if (asJson) {
            line.put("to", "jsonl");
            if (origin.byteOrderMark()) {
                line.putJson("mark", "true");
            }
            origin.json().ifPresent(json -> putPlace(line, json, text.article().text()));
        }
        if (origin.format() == Format.LINES) {
            line.put("lineEnd", "\n");
        }
        // A null text or a renamed field cannot be rebuilt from the spans.
        boolean verbatim = origin.json()
                .filter(json -> json.text().isEmpty()
                        || EarlierResult.in(json).filter(EarlierResult::foreign).isPresent())
                .isPresent();
        // The row of a text export only adds fields, so the spans are enough.
        boolean unconverted =
                plain && !origin.rows().isEmpty() && Arrays.equals(source(origin.rows()), plainSource(text));
        byte[] copy = {};
        if ((asJson && verbatim)
                || origin.structure().isPresent()
                || !origin.line().isEmpty()) {
            copy = original(text, asJson);
        } else if ((asJson || plain) && !unconverted) {
            copy = source(origin.rows());
        }
        putUnless("", line, "source", Base64.getEncoder().encodeToString(copy));
        return line + "\n";
    }

    private static boolean isPlain(InputDocument.Text text) {
        return text.origin().format() == Format.TEXT || text.origin().format() == Format.LINES;
    }

    /** Returns the bytes that restoring an article from text or JSON output must produce. */
    static byte[] original(InputDocument.Text text, boolean asJson) {
        return asJson || isPlain(text) ? source(text) : marked(text).getBytes(StandardCharsets.UTF_8);
    }

    /** Formats the log line of an article that is left out of text or JSON output. */
    static String omitted(InputDocument.Text text, List<RemovedSpan> spans, String file, boolean asJson) {
        byte[] source = original(text, asJson);
        return spans(
                                text,
                                spans,
                                0,
                                file,
                                asJson || isPlain(text) ? text.origin().encoding() : "")
                        .put("written", 0)
                        .putJson("omitted", "true")
                        .put("source", Base64.getEncoder().encodeToString(source))
                + "\n";
    }

    /** Adds the original bytes to a log line, in place of any that it has. */
    static String withSource(String line, byte[] original) {
        String others = line.replaceFirst(", ?\"source\": ?\"[^\"]*\"", "");
        return with(others, new JsonWriter().put("source", Base64.getEncoder().encodeToString(original)));
    }

    /** Adds the range of the cleaned text that {@link ExportHeadings} inserted to a log line, unless it is empty. */
    static String withHeading(String line, int start, int end) {
        return start == end
                ? line
                : with(
                        line,
                        new JsonWriter().putJson("heading", List.of(start, end).toString()));
    }

    /** Adds the checksums of a record's output and its original to a log line, in place of any that it has. */
    static String withChecksums(String line, String cleaned, byte[] original) {
        List<Long> checksums = List.of(checksum(cleaned.getBytes(StandardCharsets.UTF_8)), checksum(original));
        String others = line.contains("\"crc32c\"") ? line.replaceFirst(", \"crc32c\": \\[[^]]*]", "") : line;
        return with(others, new JsonWriter().putJson("crc32c", checksums.toString()));
    }

    /** Adds what {@link JoinedTexts} did to a text: the line breaks before it, and whether it lost its byte order mark. */
    static String withGap(String line, int gap, boolean unmarked) {
        JsonWriter fields = new JsonWriter().put("gap", gap);
        return with(line, unmarked ? fields.putJson("unmarked", "true") : fields);
    }

    /** Lets {@code restore} copy a failed line into text output, which has nothing in its place. */
    public static String withoutOutput(String line) {
        return with(line, new JsonWriter().put("written", 0));
    }

    static long checksum(byte[] content) {
        CRC32C sum = new CRC32C();
        sum.update(content);
        return sum.getValue();
    }

    static String with(String line, JsonWriter fields) {
        return line.substring(0, line.lastIndexOf('}')) + ", "
                + fields.toString().substring(1) + "\n";
    }

    /** Returns the fields that all output formats share. */
    static JsonWriter spans(InputDocument.Text text, List<RemovedSpan> spans, int kept, String file, String encoding) {
        int mark = text.origin().byteOrderMark() ? 1 : 0;
        String content = text.article().text();
        JsonWriter line = new JsonWriter().put("id", text.id());
        putUnless("", line, "file", file);
        putUnless("", line, "encoding", encoding);
        List<JsonWriter> removed = new ArrayList<>();
        for (RemovedSpan span : spans) {
            Verdict verdict = span.verdict();
            removed.add(new JsonWriter()
                    .put("index", verdict.paragraph().index())
                    .put("start", span.start() + mark)
                    .put("end", span.end() + mark)
                    .put("label", verdict.label())
                    .putJson("probability", NumberFormats.probability(verdict.probability()))
                    .put("reason", span.reason())
                    .put("text", span.text()));
        }
        return line.put("kept", kept).put("original", content.length() + mark).put("spans", removed);
    }

    /** Returns the bytes that restoring an article must produce. */
    static byte[] source(InputDocument.Text text) {
        Origin origin = text.origin();
        if (!origin.line().isEmpty()) {
            return Base64.getDecoder().decode(origin.line());
        }
        byte[] rows = source(origin.rows());
        return rows.length > 0
                ? rows
                : origin.json()
                        .map(json -> json.original().getBytes(charset(text)))
                        .orElseGet(() -> plainSource(text));
    }

    private static byte[] plainSource(InputDocument.Text text) {
        return (marked(text) + (text.origin().format() == Format.LINES ? "\n" : "")).getBytes(charset(text));
    }

    private static String marked(InputDocument.Text text) {
        return (text.origin().byteOrderMark() ? "\uFEFF" : "") + text.article().text();
    }

    static Charset charset(InputDocument.Text text) {
        return Charsets.withControls(Charset.forName(
                text.origin().encoding().isEmpty() ? "UTF-8" : text.origin().encoding()));
    }

    private static byte[] source(List<TableRow> rows) {
        return rows.stream().map(TableRow::source).collect(Collectors.joining()).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Adds the text's position in its line, and whatever else is needed to rebuild the line. */
    private static void putPlace(JsonWriter line, JsonObject original, String text) {
        EarlierResult.in(original)
                .ifPresent(earlier -> line.put("earlierAt", earlier.start())
                        .put("earlier", original.line().substring(earlier.start(), earlier.end())));
        JsonObject json = EarlierResult.removeFrom(original);
        String whole = json.line();
        List<Integer> at = List.of(json.start(), json.end(), whole.lastIndexOf('}'), whole.length());
        line.putJson("at", at.toString());
        putUnless(JsonObject.quote(text), line, "literal", whole.substring(json.start(), json.end()));
        putUnless("", line, "before", json.before());
        putUnless("\n", line, "lineEnd", json.lineEnd());
        if (!json.breaks().isEmpty()) {
            line.putJson("breaks", json.breaks().toString());
        }
    }

    private static void putUnless(String usual, JsonWriter line, String field, String value) {
        if (!value.equals(usual)) {
            line.put(field, value);
        }
    }

    /** Returns the failure of an article that was read, with the rows and bytes that tables and the log pass through. */
    public static InputDocument.Failed asFailure(InputDocument.Text text, String reason) {
        Origin origin = text.origin();
        boolean isLine = origin.json().isPresent() || origin.format() == Format.LINES;
        String source = isLine ? Base64.getEncoder().encodeToString(source(text)) : "";
        return new InputDocument.Failed(text.id(), reason, source, origin.rows());
    }

    /** Formats the log line of a record that could not be processed. */
    public static String failed(InputDocument.Failed record, boolean asJson) {
        JsonWriter line = failure(record, asJson);
        return (asJson ? line.put("to", "jsonl") : line) + "\n";
    }

    static JsonWriter failure(InputDocument.Failed record, boolean withRows) {
        JsonWriter line =
                new JsonWriter().put("id", record.id()).put("status", "error").put("reason", record.reason());
        byte[] rows = source(withRows ? record.rows() : List.of());
        String source = rows.length == 0 ? record.source() : Base64.getEncoder().encodeToString(rows);
        putUnless("", line, "source", source);
        if (rows.length > 0
                && record.rows().stream().anyMatch(row -> row.source().isEmpty())) {
            line.putJson("incomplete", "true");
        }
        return line;
    }

    /** Formats the log line for the blank lines after the last record. */
    public static String blank(String text) {
        return text.isEmpty() ? "" : new JsonWriter().put("before", text) + "\n";
    }
}
