package org.parasift.io.internal.press.article;

import java.util.List;
import java.util.Set;
import org.jsoup.nodes.Node;
import org.parasift.io.internal.markup.HtmlText;

/**
 * The title, source and date of an article, as its header writes them.
 *
 * @param subheadings the lines of the header that go into the text, but may belong to the headline
 */
public record Citation(String title, String source, String date, Set<String> subheadings) {
    public static final Citation NONE = new Citation("", "", "");

    public Citation(String title, String source, String date) {
        this(title, source, date, Set.of());
    }

    public Citation withSubheadings(List<ExportLine> lines) {
        return new Citation(title, source, date, Set.copyOf(ExportLine.texts(lines)));
    }

    public PressArticle withText(String text) {
        return article(text, "");
    }

    public PressArticle withHtml(List<? extends Node> body) {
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
                html,
                subheadings,
                OmittedLines.NONE);
    }
}
