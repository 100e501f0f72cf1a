package org.parasift.cli.documents;

import org.parasift.text.Article;

/**
 * The paragraph separators of a plain text.
 *
 * @deprecated Use {@link org.parasift.io.document.Layout}.
 */
@Deprecated(since = "0.2.0")
public enum Layout {
    ONE_PARAGRAPH,
    BLANK_LINES,
    BARE_NEWLINES,
    BOTH;

    public static Layout of(Article article) {
        return valueOf(org.parasift.io.document.Layout.of(article).name());
    }

    public String words() {
        return org.parasift.io.document.Layout.valueOf(name()).words();
    }

    public String field() {
        return org.parasift.io.document.Layout.valueOf(name()).field();
    }
}
