package org.parasift.io.internal.read;

import java.util.Optional;
import org.parasift.io.document.Document.Origin;
import org.parasift.io.document.PageStructure;
import org.parasift.io.internal.markup.HtmlText;

/** Attaches a page that a reader has already parsed to its record. The public methods of {@link Origin} would parse it again. */
public final class PageOrigins {
    private PageOrigins() {}

    /** Returns a copy of an origin with the markup and structure of a page. */
    public static Origin withPage(Origin origin, HtmlText.Parsed parsed) {
        return new Origin(
                origin.file(),
                origin.folder(),
                origin.format(),
                origin.byteOrderMark(),
                origin.encoding(),
                origin.json(),
                origin.rows(),
                origin.paragraphs(),
                Optional.of(parsed.page()),
                parsed.outline().map(outline -> new PageStructure(outline::toMarkdown)));
    }
}
