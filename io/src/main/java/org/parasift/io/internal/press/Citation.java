package org.parasift.io.internal.press;

import java.util.List;
import org.jsoup.nodes.Node;
import org.parasift.io.internal.markup.HtmlText;

/** The title, source and date of an article, as its header writes them. */
record Citation(String title, String source, String date) {
    static final Citation NONE = new Citation("", "", "");

    PressArticle withText(String text) {
        return article(text, "");
    }

    PressArticle withHtml(List<? extends Node> body) {
        String html = ExportHtml.fragment(body);
        return article(HtmlText.of(html), html);
    }

    private PressArticle article(String text, String html) {
        String written = ExportLines.oneLine(date);
        return new PressArticle(
                ExportLines.oneLine(title),
                ExportLines.oneLine(source),
                PressDate.iso(written).orElse(written),
                text,
                html);
    }
}
