package org.parasift.io.internal.template;

import java.util.Optional;
import org.parasift.classify.WebPage;
import org.parasift.io.internal.document.InputDocument;

/** Finds the markup with which template learning scores an article. */
public final class ArticlePages {
    private ArticlePages() {}

    /** Returns the page of a record, unless the article has other paragraphs than the page, as with {@code --whole}. */
    public static Optional<WebPage> of(InputDocument.Text text) {
        return text.origin()
                .markup()
                .filter(page ->
                        page.article().paragraphs().equals(text.article().paragraphs()));
    }
}
