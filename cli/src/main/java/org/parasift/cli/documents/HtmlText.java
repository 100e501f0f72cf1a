package org.parasift.cli.documents;

/**
 * Extracts text from HTML.
 *
 * @deprecated Use {@link org.parasift.io.ArticleIO#fromValue}.
 */
@Deprecated(since = "0.2.0")
public final class HtmlText {
    private HtmlText() {}

    public static String ofValue(String value) {
        return org.parasift.io.internal.markup.HtmlText.ofValue(value);
    }
}
