package org.parasift.io.internal.read;

import java.util.List;
import java.util.Optional;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.Origin.ParagraphRow;
import org.parasift.io.internal.record.SourceRecord;
import org.parasift.text.Article;

/**
 * A row that is a paragraph of an article; see {@code ReadSettings.rowsInContext}.
 *
 * @param row the row as a text of its own
 * @param article the article, with the first row, which gives its title and site
 * @param paragraph the index of the row's paragraph
 */
public record RowInContext(InputDocument.Text row, InputDocument.Text article, int paragraph) {
    /** Reverses {@link #toDocument}. Returns empty for a separate text. */
    public static Optional<RowInContext> of(InputDocument.Text text) {
        Origin origin = text.origin();
        if (origin.paragraphs().isEmpty()) {
            return Optional.empty();
        }
        Article article = text.article();
        int paragraph = origin.paragraphs().get(1).index();
        Origin own = origin.withRecord(origin.records().get(1));
        Origin first = new Origin(origin.file(), "", origin.format(), false, "")
                .withRecord(origin.records().get(0));
        return Optional.of(new RowInContext(
                new InputDocument.Text(text.id(), Article.of(text.id(), List.of(article.text(paragraph))), own),
                new InputDocument.Text(article.id(), article, first),
                paragraph));
    }

    /** Removes the article's first row from a record that failed after it was read. */
    public static InputDocument.Failed ownRow(InputDocument.Failed failure) {
        Origin origin = failure.origin();
        return origin.paragraphs().isEmpty()
                ? failure
                : new InputDocument.Failed(
                        failure.id(),
                        failure.problem(),
                        origin.withRecord(origin.records().get(1)));
    }

    /** Returns the record that a reader hands out. */
    InputDocument.Text toDocument() {
        SourceRecord first = article.origin().records().getFirst();
        SourceRecord own = row.origin().records().getFirst();
        List<ParagraphRow> places = List.of(new ParagraphRow(-1, 0, first), new ParagraphRow(paragraph, 0, own));
        return new InputDocument.Text(
                row.id(), article.article(), row.origin().withRecords(List.of(first, own), places));
    }
}
