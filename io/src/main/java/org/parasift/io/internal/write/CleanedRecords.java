package org.parasift.io.internal.write;

import java.util.Optional;
import org.parasift.classify.CleanedArticle;
import org.parasift.io.document.Document;
import org.parasift.io.document.Format;
import org.parasift.io.document.OutputFormat;
import org.parasift.train.io.JsonWriter;

/**
 * Formats cleaned records and their lines in the log of removed text. Immutable.
 *
 * @param format the output format
 * @param logged whether to produce log lines
 */
public record CleanedRecords(OutputFormat format, boolean logged) {
    /** The output for one record, and its log line if one was requested. */
    public record Entry(String text, String log) {}

    /** Formats an article; {@code file} is its name in the output folder, or empty. */
    public Entry of(Document.Text text, CleanedArticle result, String file) {
        String rest = result.text();
        boolean json = format == OutputFormat.JSONL;
        boolean lineEnded = json || text.origin().format() == Format.TEXT || rest.isEmpty() || rest.endsWith("\n");
        String plain = (text.origin().byteOrderMark() ? "\uFEFF" : "") + rest + (lineEnded ? "" : "\n");
        JsonWriter ours =
                JsonRecords.withOutcome(JsonRecords.ok(text).put("removed", result.removedCount()), result.outcome());
        return new Entry(
                json ? JsonRecords.done(text, Optional.of(rest), ours) : plain,
                logged ? RemovedRecord.line(text, result.removed(), plain.length(), file, json) : "");
    }

    /** Formats a record that could not be read. */
    public Entry of(Document.Failed failure) {
        boolean json = format == OutputFormat.JSONL;
        return new Entry(
                json ? JsonRecords.failed(failure.id(), failure.reason()) : "",
                logged ? RemovedRecord.failed(failure, json) : "");
    }
}
