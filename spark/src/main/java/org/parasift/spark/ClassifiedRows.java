package org.parasift.spark;

import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.util.CollectionAccumulator;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.problem.Problem;

/** Produces one output row per record of a task, and submits the task's report after the last one. */
final class ClassifiedRows {
    final TaskReport report = new TaskReport();
    private final RowClassifier classifier;
    private final Set<String> templateSites;
    private final CollectionAccumulator<TaskReport> reports;

    ClassifiedRows(Broadcast<SharedModel> model, CollectionAccumulator<TaskReport> reports) {
        this.classifier = new RowClassifier(
                model.value().cleaner(), model.value().hasSpans(), model.value().writesMarkdown());
        this.templateSites = model.value().templateSites();
        this.reports = reports;
    }

    /** Converts records lazily; {@code end} can add final notices to the report. */
    <T> Iterator<Row> of(Iterator<T> records, Function<T, Row> convert, Runnable end) {
        // The second stream is reached only when the first is exhausted, and yields no row.
        return Stream.concat(
                        SliceReader.stream(records).map(convert),
                        Stream.of(report).<Row>mapMulti((last, rows) -> {
                            end.run();
                            reports.add(last);
                        }))
                .iterator();
    }

    /** Returns a record's row: its id and text, the input values that pass through, and the results. */
    Row row(InputDocument document, Object[] others) {
        report.records++;
        Object[] values = new Object[2 + others.length + RowClassifier.COLUMNS.length()];
        Object[] results;
        Optional<Problem> wrong = switch (document) {
            case InputDocument.Text text -> unpairedSurrogate(text.article().text());
            case InputDocument.Failed failure -> Optional.of(failure.problem());
        };
        if (document instanceof InputDocument.Text text && wrong.isEmpty()) {
            values[1] = text.article().paragraphs().isEmpty()
                    ? null
                    : text.article().text();
            results = classifier.classify(text, report.outcomes::count);
            report.sites.add(text.templateSiteSupplier(), templateSites);
        } else {
            report.fail(wrong.orElseThrow());
            results = RowClassifier.failed(wrong.orElseThrow().toString());
        }
        values[0] = document.ownId();
        System.arraycopy(others, 0, values, 2, others.length);
        System.arraycopy(results, 0, values, 2 + others.length, results.length);
        return RowFactory.create(values);
    }

    /** Describes an unpaired surrogate, which Spark's UTF-8 columns cannot hold. */
    private static Optional<Problem> unpairedSurrogate(String text) {
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            if (text.codePointAt(i) >= Character.MIN_SURROGATE && text.codePointAt(i) <= Character.MAX_SURROGATE) {
                return Optional.of(Problem.of("half of a surrogate pair", "text that UTF-8 can hold")
                        .withDetail(" at char " + i));
            }
        }
        return Optional.empty();
    }
}
