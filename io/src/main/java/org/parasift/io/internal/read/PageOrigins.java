package org.parasift.io.internal.read;

import java.util.Optional;
import java.util.Set;
import org.parasift.classify.WebPage;
import org.parasift.io.document.Document.Origin;
import org.parasift.io.document.PageStructure;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.io.internal.press.ExportedPage;

/** Attaches a page that a reader has already parsed to its record. The public methods of {@link Origin} would parse it again. */
public final class PageOrigins {
    private PageOrigins() {}

    /** Returns a copy of an origin with the markup and structure of a page. */
    public static Origin withPage(Origin origin, HtmlText.Parsed parsed) {
        return with(origin, parsed.page(), parsed.outline().map(outline -> new PageStructure(outline::toMarkdown)));
    }

    /** Returns the origin of an exported article with a page that marks its subheadings, if it has any. */
    static Origin withSubheadings(Origin origin, String id, Set<String> subheadings) {
        if (subheadings.isEmpty()) {
            return origin;
        }
        WebPage page = ExportedPage.of(id, origin.value(), origin.rows().get(0), subheadings);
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
                structure);
    }
}
