package org.parasift.io.internal.read;

import java.util.Optional;
import org.parasift.classify.WebPage;
import org.parasift.io.document.PageStructure;
import org.parasift.io.internal.document.InputDocument.Origin;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.io.internal.press.ExportedPage;
import org.parasift.io.internal.press.OmittedLines;
import org.parasift.io.internal.press.PressArticle;

/** Attaches a page that a reader has already parsed to its record. The public methods of {@link Origin} would parse it again. */
public final class PageOrigins {
    private PageOrigins() {}

    /** Returns a copy of an origin with the markup and structure of a page. */
    public static Origin withPage(Origin origin, HtmlText.Parsed parsed) {
        return with(origin, parsed.page(), parsed.outline().map(outline -> new PageStructure(outline::toMarkdown)));
    }

    /** Returns the origin of an exported article with a page that has its subheadings and omitted lines, if it has any. */
    static Origin withExported(Origin origin, String id, String text, PressArticle article) {
        if (article.subheadings().isEmpty() && article.omitted().equals(OmittedLines.NONE)) {
            return origin;
        }
        WebPage page = ExportedPage.of(id, text, origin.rows().get(0), article.subheadings(), article.omitted());
        return with(origin, page, origin.structure());
    }

    private static Origin with(Origin origin, WebPage page, Optional<PageStructure> structure) {
        return new Origin(
                origin.file(),
                origin.folder(),
                origin.format(),
                origin.byteOrderMark(),
                origin.encoding(),
                origin.json(),
                origin.rows(),
                origin.paragraphs(),
                Optional.of(page),
                structure,
                origin.line());
    }
}
