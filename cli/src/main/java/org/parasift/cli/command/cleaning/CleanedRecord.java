package org.parasift.cli.command.cleaning;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Template;
import org.parasift.io.internal.write.CleanedRecords.Entry;
import org.parasift.train.internal.report.ReportedArticle;

/**
 * What a worker thread has made of one record.
 *
 * @param result null if the record failed, was only compared, or was finished by an interrupted run
 * @param reported null unless the worker has prepared the article for the report
 * @param entry formats the output; called once, in input order
 */
record CleanedRecord(
        @Nullable CleanedArticle result, @Nullable Reported reported, Supplier<Entry> entry) {
    /** A record that an interrupted run has written. */
    static final CleanedRecord SKIPPED = new CleanedRecord(null, null, () -> new Entry("", ""));

    /** What the report needs of an article. */
    record Reported(ReportedArticle article, List<Template> templates, String url) {}

    static CleanedRecord formatted(CleanedArticle result, String line) {
        return new CleanedRecord(result, null, () -> new Entry(line, ""));
    }

    static CleanedRecord withoutResult(Supplier<Entry> entry) {
        return new CleanedRecord(null, null, entry);
    }
}
