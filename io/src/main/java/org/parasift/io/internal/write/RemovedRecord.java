package org.parasift.io.internal.write;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.Verdict;
import org.parasift.io.document.Document;
import org.parasift.train.io.JsonObject;
import org.parasift.train.io.JsonWriter;

/**
 * What {@code clean --removed} keeps of a record: a line of JSON with which {@code restore} gets the original back.
 *
 * <pre>
 * {"id": "a1", "kept": 410, "original": 512, "spans": [{"index": 3, "start": 90, "end": 192, "label": "spam",
 *  "probability": 0.997585, "reason": "repeats earlier text", "text": "Read more …␊"}]}
 * </pre>
 *
 * {@code kept} and {@code original} count UTF-16 chars, a byte order mark among them; {@code start} and {@code end} are
 * offsets into the original. With JSONL as output there is {@code "to": "jsonl"}, and of a record that was JSONL before
 * {@code at} says where in its line the text stood and where the line's object ended: start, end, last brace, length.
 * {@code encoding} names the character set of a plain text that was not UTF-8.
 * {@code before}, {@code lineEnd} and {@code literal} are there where the usual ones would not be right. A record that
 * could not be processed has {@code "status": "error"} and, if it was a line, its bytes in Base64 as {@code source}.
 */
public final class RemovedRecord {
    private RemovedRecord() {}

    /**
     * The line of a cleaned record.
     *
     * @param kept chars of its text as it was written
     * @param file the file it was written to in a folder; empty without one
     * @param asJson whether it was written as a line of JSON
     */
    public static String line(Document.Text text, List<RemovedSpan> spans, int kept, String file, boolean asJson) {
        int mark = text.origin().byteOrderMark() ? 1 : 0;
        String content = text.article().text();
        JsonWriter line = new JsonWriter().put("id", text.id());
        putUnless("", line, "file", file);
        putUnless("", line, "encoding", text.origin().encoding());
        List<JsonWriter> removed = new ArrayList<>();
        for (RemovedSpan span : spans) {
            Verdict verdict = span.verdict();
            removed.add(new JsonWriter()
                    .put("index", verdict.paragraph().index())
                    .put("start", span.start() + mark)
                    .put("end", span.end() + mark)
                    .put("label", verdict.label())
                    .putJson("probability", Decimals.probability(verdict.probability()))
                    .put("reason", span.reason())
                    .put("text", span.text()));
        }
        line.put("kept", kept).put("original", content.length() + mark).put("spans", removed);
        if (asJson) {
            line.put("to", "jsonl");
            if (mark > 0) {
                line.putJson("mark", "true");
            }
            text.origin().json().ifPresent(json -> putPlace(line, json, content));
        }
        return line + "\n";
    }

    /** Where in its line a text stood, and what else it takes to get that line back. */
    private static void putPlace(JsonWriter line, JsonObject original, String text) {
        EarlierResult.in(original).ifPresent(earlier -> line.put("earlierAt", earlier.start())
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

    /** The line of a record that could not be processed. */
    public static String failed(Document.Failed record, boolean asJson) {
        JsonWriter line =
                new JsonWriter().put("id", record.id()).put("status", "error").put("reason", record.reason());
        putUnless("", line, "to", asJson ? "jsonl" : "");
        putUnless("", line, "source", record.source());
        return line + "\n";
    }

    /** The line that stands for blank lines after the last record. */
    public static String blank(String text) {
        return text.isEmpty() ? "" : new JsonWriter().put("before", text) + "\n";
    }
}
