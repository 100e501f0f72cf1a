package org.parasift.spark;

import java.util.Iterator;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.util.CollectionAccumulator;
import org.parasift.io.document.Document;

/** Produces one output row per record of a task, and submits the task's report after the last one. */
abstract class ClassifiedRows<T> implements Iterator<Row> {
    final TaskReport report = new TaskReport();
    private final Iterator<T> records;
    private final RowClassifier classifier;
    private final CollectionAccumulator<TaskReport> reports;
    private boolean reported;

    ClassifiedRows(Iterator<T> records, Broadcast<SharedModel> model, CollectionAccumulator<TaskReport> reports) {
        this.records = records;
        this.classifier = new RowClassifier(model.value().cleaner());
        this.reports = reports;
    }

    /** Converts a record to an article or a failure. */
    abstract Document document(T record);

    /** Returns the input values that pass through unchanged. */
    abstract Object[] others(T record, Document document);

    /** Returns an article's site. */
    String site(T record, Document.Text text) {
        return text.site();
    }

    /** Returns the title of an article, or an empty string. */
    String title(T record, Document.Text text) {
        return text.title();
    }

    /** Adds final notices to the report. */
    void end() {}

    @Override
    public final boolean hasNext() {
        boolean more = records.hasNext();
        if (!more && !reported) {
            reported = true;
            end();
            reports.add(report);
        }
        return more;
    }

    @Override
    public final Row next() {
        T record = records.next();
        report.add();
        Document document = document(record);
        Object[] others = others(record, document);
        Object[] values = new Object[2 + others.length + RowClassifier.COLUMNS.length()];
        Object[] results;
        String wrong = wrong(document);
        if (document instanceof Document.Text text && wrong.isEmpty()) {
            values[1] = text.article().text();
            results = classifier.classify(text, () -> site(record, text), () -> title(record, text));
        } else {
            report.fail(wrong);
            results = RowClassifier.failed(wrong);
        }
        values[0] = document.id();
        System.arraycopy(others, 0, values, 2, others.length);
        System.arraycopy(results, 0, values, 2 + others.length, results.length);
        return RowFactory.create(values);
    }

    /** Returns why a record cannot be used, or an empty string. */
    private static String wrong(Document document) {
        return document instanceof Document.Text text
                ? Surrogates.wrong(text.article().text())
                : ((Document.Failed) document).reason();
    }
}
