package org.parasift.spark;

import java.util.Iterator;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.util.CollectionAccumulator;
import org.parasift.io.document.Document;

/**
 * A row for each record that a task reads: what it is called, its text, the columns that came in, and the verdicts. Behind the
 * last one the task reports.
 */
abstract class JudgedRows<T> implements Iterator<Row> {
    final TaskReport report = new TaskReport();
    private final Iterator<T> records;
    private final ArticleJudge judge;
    private final CollectionAccumulator<TaskReport> reports;
    private boolean told;

    JudgedRows(Iterator<T> records, Broadcast<SharedModel> model, CollectionAccumulator<TaskReport> reports) {
        this.records = records;
        this.judge = new ArticleJudge(model.value().classifier());
        this.reports = reports;
    }

    /** The article that a record is, or why it is none. */
    abstract Document document(T record);

    /** The values that stay as they are. */
    abstract Object[] others(T record, Document document);

    /** The site of an article. */
    String site(T record, Document.Text text) {
        return text.site();
    }

    /** Returns the title of an article, or an empty string. */
    String title(T record, Document.Text text) {
        return text.title();
    }

    /** Adds what there is to say at the end. */
    void end() {}

    @Override
    public final boolean hasNext() {
        boolean more = records.hasNext();
        if (!more && !told) {
            told = true;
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
        Object[] values = new Object[2 + others.length + ArticleJudge.COLUMNS.length()];
        Object[] verdicts;
        String wrong = wrong(document);
        if (document instanceof Document.Text text && wrong.isEmpty()) {
            values[1] = text.article().text();
            verdicts = judge.judge(text.article(), () -> site(record, text), () -> title(record, text));
        } else {
            report.fail(wrong);
            verdicts = ArticleJudge.failed(wrong);
        }
        values[0] = document.id();
        System.arraycopy(others, 0, values, 2, others.length);
        System.arraycopy(verdicts, 0, values, 2 + others.length, verdicts.length);
        return RowFactory.create(values);
    }

    /** Why a record cannot be used; empty if it can. */
    private static String wrong(Document document) {
        return document instanceof Document.Text text
                ? Surrogates.wrong(text.article().text())
                : ((Document.Failed) document).reason();
    }
}
