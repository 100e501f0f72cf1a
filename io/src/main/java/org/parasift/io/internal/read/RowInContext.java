package org.parasift.io.internal.read;

import java.util.List;
import java.util.Optional;
import org.parasift.io.internal.data.TableRow;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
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
        int paragraph = origin.paragraphs().get(1);
        Origin own = origin.withRows(origin.rows().subList(1, 2), List.of());
        Origin first = new Origin(origin.file(), "", origin.format(), false, "", Optional.empty())
                .withRows(origin.rows().subList(0, 1), List.of());
        return Optional.of(new RowInContext(
                new InputDocument.Text(text.id(), Article.of(text.id(), List.of(article.text(paragraph))), own),
                new InputDocument.Text(article.id(), article, first),
                paragraph));
    }

    /** Removes the article's first row from a record that failed after it was read. */
    public static InputDocument.Failed ownRow(InputDocument.Failed failure) {
        List<TableRow> rows = failure.rows();
        return rows.size() < 2
                ? failure
                : new InputDocument.Failed(failure.id(), failure.reason(), failure.source(), rows.subList(1, 2));
    }

    /** Returns the record that a reader hands out. */
    InputDocument.Text toDocument() {
        List<TableRow> rows =
                List.of(article.origin().rows().get(0), row.origin().rows().get(0));
        return new InputDocument.Text(row.id(), article.article(), row.origin().withRows(rows, List.of(-1, paragraph)));
    }
}
