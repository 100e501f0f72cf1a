package org.parasift.io.internal.markup;

import org.parasift.classify.WebPage;
import org.parasift.classify.internal.text.html.HtmlParser;

/** Lets the classifiers and the cleaner read strings of HTML as the readers do. */
public final class JsoupParser implements HtmlParser {
    @Override
    public String text(String html) {
        return HtmlText.ofValue(html);
    }

    @Override
    public WebPage page(String html) {
        return HtmlText.page("", html);
    }
}
