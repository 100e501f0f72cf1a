package org.parasift.io.internal.write;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.parasift.classify.CleanedArticle;
import org.parasift.io.document.Format;
import org.parasift.io.internal.data.JsonObject;
import org.parasift.io.internal.data.JsonWriter;
import org.parasift.io.internal.data.TableRow;
import org.parasift.io.internal.document.InputDocument;

/** Writes an article that was joined from JSON objects as those objects again, each with the article's results. */
final class JsonParagraphRows {
    private JsonParagraphRows() {}

    /** Returns whether a record was joined from the objects of a JSON file. */
    static boolean holds(InputDocument document) {
        if (document instanceof InputDocument.Text text) {
            return text.origin().format() == Format.JSONL
                    && !text.origin().paragraphs().isEmpty();
        }
        return ((InputDocument.Failed) document)
                .rows().stream()
                        .anyMatch(row -> row.position() >= 0
                                && row.json().isPresent()
                                && !row.source().isEmpty());
    }

    /** Returns a line for each row. A removed paragraph leaves an empty text. */
    static List<String> cleaned(InputDocument.Text text, CleanedArticle result, Optional<String> duplicateOf) {
        JsonWriter ours = JsonRecords.results(text, result, duplicateOf);
        List<TableRow> rows = text.origin().rows();
        return IntStream.range(0, rows.size())
                .mapToObj(i -> line(
                        rows.get(i).json().orElseThrow(),
                        Optional.ofNullable(ParagraphCell.of(
                                rows.get(i), text.origin().paragraphs().get(i), result)),
                        ours))
                .toList();
    }

    /** Returns a line for each row, which is unchanged unless it is not JSON. */
    static List<String> failed(InputDocument.Failed failure) {
        JsonWriter ours = JsonRecords.error(failure.id(), failure.reason());
        return failure.rows().stream()
                .map(row -> row.json()
                        .map(json -> line(json, Optional.empty(), ours))
                        .orElseGet(() -> JsonRecords.failed(failure.id(), failure.reason())))
                .toList();
    }

    /** Adds to a log line how many lines of output belong to it, and whether its article was left out. */
    static String withLines(String log, String output, boolean omitted) {
        JsonWriter fields = new JsonWriter()
                .put("lines", output.chars().filter(c -> c == '\n').count());
        return RemovedRecord.with(log, omitted ? fields.putJson("omitted", "true") : fields);
    }

    private static String line(JsonObject json, Optional<String> text, JsonWriter ours) {
        return EarlierResult.removeFrom(json).with(text, EarlierResult.MEMBER, ours.toString()) + "\n";
    }
}
