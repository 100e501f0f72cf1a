package org.parasift.train.corpus;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.parasift.text.Article;

/**
 * A labelled paragraph. A text that stands alone is an article of one paragraph.
 *
 * @param article the whole article, for context
 * @param paragraph index of the paragraph
 * @param label the label; empty only where {@code sure} is {@link Sure#NO}
 * @param kind a finer class; empty if there is none
 * @param sure how sure the label is
 * @param site where the article comes from; empty if unknown
 * @param line the line of the file where the row begins, counted from 1
 */
public record Example(Article article, int paragraph, String label, String kind, Sure sure, String site, long line) {
    public Example {
        if (paragraph < 0 || paragraph >= article.paragraphs().size()) {
            throw new IllegalArgumentException("paragraph " + paragraph + " of article " + article.id());
        }
        if (label.isEmpty() && sure != Sure.NO) {
            throw new IllegalArgumentException("article " + article.id() + ", paragraph " + paragraph + ": no label");
        }
    }

    /** The same paragraph with another label. */
    public Example labelled(String otherLabel, String otherKind, Sure otherSure) {
        boolean same = label.equals(otherLabel) && kind.equals(otherKind) && sure == otherSure;
        return same ? this : new Example(article, paragraph, otherLabel, otherKind, otherSure, site, line);
    }

    /** The same from another site. */
    public Example at(String otherSite) {
        return new Example(article, paragraph, label, kind, sure, otherSite, line);
    }

    /** The same paragraph of another form of the article. */
    public Example in(Article other) {
        return new Example(other, paragraph, label, kind, sure, site, line);
    }

    /** Rows by the ids of their articles, in the order of the rows. */
    public static Map<String, List<Example>> byArticle(List<Example> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(row -> row.article().id(), LinkedHashMap::new, Collectors.toList()));
    }

    /** Whether it is trained on and scored. */
    public boolean counts() {
        return sure != Sure.NO;
    }

    public String text() {
        return article.text(paragraph);
    }
}
