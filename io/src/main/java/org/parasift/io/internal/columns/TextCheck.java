package org.parasift.io.internal.columns;

import static org.parasift.io.internal.problem.Quoting.quote;

import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.Notices;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * Warns if the records that were read from one table have ids, numbers or nothing for their texts. It covers what no {@link
 * ColumnChoice} has seen, such as the later files of a folder, and stops at the first sign of real texts. Not thread-safe.
 */
public final class TextCheck {
    private final ColumnProfile values = new ColumnProfile("");
    private String column = "";
    private long records;
    private boolean holdsTexts;

    /** Examines the next record. Failed records are reported anyway, and formats without columns are ignored. */
    public void add(InputDocument document) {
        if (holdsTexts
                || !(document instanceof InputDocument.Text text)
                || !TableSource.FORMATS.contains(text.origin().format())) {
            return;
        }
        if (records++ == 0) {
            column = describeColumn(text);
        }
        Article article = text.article();
        for (Paragraph paragraph : article.paragraphs()) {
            values.add(article.text(paragraph));
            if (isDue() && values.holdsTexts() && (values.isProse() || records >= TextColumn.ENOUGH_ROWS)) {
                holdsTexts = true;
                return;
            }
        }
    }

    /** Judging a column takes time for each different value, so it is done ever more rarely. */
    private boolean isDue() {
        return Long.bitCount(values.filled()) == 1;
    }

    private static String describeColumn(InputDocument.Text text) {
        return text.origin()
                .row()
                .map(TableRow::header)
                .filter(header -> header.text() >= 0)
                .map(header -> "column " + quote(header.selectors().get(header.text())))
                .orElse("the text field");
    }

    /** Adds the warning about a file, if there were enough records to tell. */
    public void report(String file, Notices notices) {
        if (records >= TextColumn.ENOUGH_ROWS && !holdsTexts && !values.holdsTexts()) {
            notices.add(Problem.of(values.warning(column)).see(Setting.TEXT_COLUMN), file);
        }
    }
}
