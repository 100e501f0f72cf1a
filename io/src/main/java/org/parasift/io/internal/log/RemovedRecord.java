package org.parasift.io.internal.log;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.zip.CRC32C;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.Verdict;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.record.JsonRecord;
import org.parasift.io.internal.record.SourceRecord;
import org.parasift.io.internal.write.JoinedTexts;

/**
 * Formats the JSON line that {@code clean --removed} logs for a record, from which {@code restore} rebuilds the original.
 *
 * <pre>
 * {"id": "a1", "kept": 410, "original": 512, "spans": [{"index": 3, "start": 90, "end": 192, "label": "spam",
 *  "probability": 0.997585, "reason": "repeats earlier text", "text": "Read more …␊"}]}
 * </pre>
 *
 * {@code kept} and {@code original} count UTF-16 chars, including a byte order mark; {@code start} and {@code end} are
 * offsets into the original text. {@code encoding} names the charset of input that was not UTF-8. {@code crc32c} has the
 * checksums of the record's output and of its original. {@code source} holds the original bytes in Base64 if nothing else
 * rebuilds them. A record that was left out has {@code omitted}. One that could not be processed has {@code "status": "error"},
 * and {@code incomplete} if its {@code source} lacks something oversized.
 *
 * <p>In text output, the spans rebuild the original. {@code heading} locates the title and the kept fields that were inserted
 * above an article of a press export; fields below it are whatever exceeds the original's length. {@code gap} counts the line
 * breaks that were added before the text, and {@code unmarked} says that its byte order mark was left out.
 *
 * <p>In a table or JSON, {@code written} is the length of the record's output, and its {@linkplain Differences edits} rebuild the
 * original. A last line has the input after the last record as {@code before}. In a folder, {@code more} says that the next line
 * belongs to the same file, and the last of such lines has the checksum of the whole original as {@code whole}. {@link
 * OriginalText} reads the fields that releases up to 2.0.0 wrote instead of edits, and {@link RemovalLog} adds {@code replaced}.
 */
public final class RemovedRecord {
    private RemovedRecord() {}

    /**
     * Formats the log line of a record in text output.
     *
     * @param heading the number of chars that were inserted above the text
     * @param file its file in the output folder, or an empty string
     */
    public static String ofText(
            InputDocument.Text text, List<RemovedSpan> spans, String output, int heading, String file) {
        Origin origin = text.origin();
        JsonWriter line = withEncoding(
                spans(text, spans, output.length(), file), isPlain(text) ? origin.charset() : StandardCharsets.UTF_8);
        if (origin.format() == Format.LINES) {
            line.put("lineEnd", "\n");
        }
        if (origin.structure().isPresent() || (isPlain(text) && !origin.line().isEmpty())) {
            line.put("source", Base64.getEncoder().encodeToString(original(text)));
        }
        if (heading > 0) {
            int start = origin.byteOrderMark() ? 1 : 0;
            line.putJson("heading", List.of(start, start + heading).toString());
        }
        return withChecksums(line + "\n", output, original(text));
    }

    private static boolean isPlain(InputDocument.Text text) {
        return text.origin().format() == Format.TEXT || text.origin().format() == Format.LINES;
    }

    /** Returns the bytes that restoring an article from text output must produce. Of a table or JSON, these are its text in UTF-8. */
    private static byte[] original(InputDocument.Text text) {
        return isPlain(text) ? source(text) : marked(text).getBytes(StandardCharsets.UTF_8);
    }

    /** Formats the log line of an article that is left out of text output. */
    public static String omitted(InputDocument.Text text, List<RemovedSpan> spans, String file) {
        JsonWriter line = withEncoding(
                        spans(text, spans, 0, file),
                        isPlain(text) ? text.origin().charset() : StandardCharsets.UTF_8)
                .put("written", 0)
                .putJson("omitted", "true")
                .put("source", Base64.getEncoder().encodeToString(original(text)));
        return withChecksums(line + "\n", "", original(text));
    }

    /** Completes the log line of a record in a table or JSON, given its output and the bytes that restoring it must produce. */
    public static String withEdits(JsonWriter line, String output, byte[] original, Charset charset) {
        withEncoding(line, charset).put("written", output.length());
        String input = new String(original, charset);
        if (Arrays.equals(input.getBytes(charset), original)) {
            line.putJson("edits", Differences.between(output, input));
        } else {
            line.put("source", Base64.getEncoder().encodeToString(original));
        }
        return withChecksums(line + "\n", output, original);
    }

    private static JsonWriter withEncoding(JsonWriter line, Charset charset) {
        return charset.equals(StandardCharsets.UTF_8) ? line : line.put("encoding", charset.name());
    }

    /** Adds the original bytes to a log line, in place of any that it has. */
    static String withSource(String line, byte[] original) {
        String others = line.replaceFirst(", ?\"source\": ?\"[^\"]*\"", "");
        return with(others, new JsonWriter().put("source", Base64.getEncoder().encodeToString(original)));
    }

    /** Adds the checksums of a record's output and its original to a log line, in place of any that it has. */
    static String withChecksums(String line, String cleaned, byte[] original) {
        List<Long> checksums = List.of(checksum(cleaned.getBytes(StandardCharsets.UTF_8)), checksum(original));
        String others = line.contains("\"crc32c\"") ? line.replaceFirst(", \"crc32c\": \\[[^]]*]", "") : line;
        return with(others, new JsonWriter().putJson("crc32c", checksums.toString()));
    }

    /** Adds what {@link JoinedTexts} did to a text: the line breaks before it, and whether it lost its byte order mark. */
    public static String withGap(String line, int gap, boolean unmarked) {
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
    public static JsonWriter spans(InputDocument.Text text, List<RemovedSpan> spans, int kept, String file) {
        int mark = text.origin().byteOrderMark() ? 1 : 0;
        String content = text.article().text();
        JsonWriter line = new JsonWriter().put("id", text.id());
        if (!file.isEmpty()) {
            line.put("file", file);
        }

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

    /** Returns the bytes that restoring a record must produce: its part of the file, or else its text. */
    public static byte[] source(InputDocument document) {
        Origin origin = document.origin();
        if (!origin.line().isEmpty()) {
            return Base64.getDecoder().decode(origin.line());
        }
        Charset charset = origin.charset();
        ByteArrayOutputStream excerpts = new ByteArrayOutputStream();
        restored(origin).forEach(record -> excerpts.writeBytes(record.bytes(charset)));
        if (document instanceof InputDocument.Text text
                && excerpts.size() == 0
                && origin.json().isEmpty()) {
            return (marked(text) + (origin.format() == Format.LINES ? "\n" : "")).getBytes(charset);
        }
        return excerpts.toByteArray();
    }

    private static List<SourceRecord> restored(Origin origin) {
        return origin.paragraphs().isEmpty()
                ? origin.records()
                : origin.paragraphs().stream()
                        .map(Origin.ParagraphRow::restored)
                        .toList();
    }

    private static String marked(InputDocument.Text text) {
        return (text.origin().byteOrderMark() ? "\uFEFF" : "") + text.article().text();
    }

    /** Formats the log line of a record that could not be processed, and has no place in the text output. */
    public static String failed(InputDocument.Failed record) {
        return failure(record, record.origin().row().isPresent() ? new byte[0] : source(record)) + "\n";
    }

    /** Formats the log line of such a record in a table or JSON, where its output has so many chars. */
    public static String failed(InputDocument.Failed record, byte[] source, int written) {
        return failure(record, source).put("written", written) + "\n";
    }

    private static JsonWriter failure(InputDocument.Failed record, byte[] source) {
        JsonWriter line =
                new JsonWriter().put("id", record.id()).put("status", "error").put("reason", record.reason());
        List<SourceRecord> records = restored(record.origin());
        boolean isComplete = records.stream().allMatch(SourceRecord::isComplete);
        // A record of a table in one object has no bytes of its own, and neither has the end of an array that is cut
        // off.
        if (source.length > 0 || (isComplete && record.origin().first().orElse(null) instanceof JsonRecord)) {
            line.put("source", Base64.getEncoder().encodeToString(source));
        }
        return source.length == 0 || isComplete ? line : line.putJson("incomplete", "true");
    }

    /** Adds to the log line of a failed record the file to which it was written, and the checksum of that. */
    public static String inFile(String line, String file, String output) {
        byte[] original =
                Base64.getDecoder().decode(JsonSyntax.tree(line).path("source").asText());
        return withChecksums(with(line, new JsonWriter().put("file", file)), output, original);
    }

    /** Formats the log line for the input after the last record, and the output after it. */
    public static String end(String rest, int written) {
        return rest.isEmpty() && written == 0
                ? ""
                : new JsonWriter().put("before", rest).put("written", written) + "\n";
    }

    /** Joins the log lines of the records of one file in a folder, and adds a last line with its name and the CRC-32C of its original. */
    public static String ofFile(List<String> lines, String last, String file, long checksum) {
        StringBuilder log = new StringBuilder();
        lines.forEach(line -> log.append(with(line, new JsonWriter().putJson("more", "true"))));
        String end = last.isEmpty() ? new JsonWriter().put("before", "").put("written", 0) + "\n" : last;
        return log.append(with(end, new JsonWriter().put("file", file).put("whole", checksum)))
                .toString();
    }
}
