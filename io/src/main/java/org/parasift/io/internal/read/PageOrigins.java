package org.parasift.io.internal.read;

import java.lang.reflect.Constructor;
import java.util.Optional;
import org.parasift.io.document.Document.Origin;
import org.parasift.io.document.PageStructure;
import org.parasift.io.internal.markdown.Outline;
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
                parsed.outline().map(PageOrigins::structure));
    }

    /** Uses reflection, because a public constructor would put an internal type in the API. */
    private static PageStructure structure(Outline outline) {
        try {
            Constructor<PageStructure> constructor = PageStructure.class.getDeclaredConstructor(Outline.class);
            constructor.setAccessible(true);
            return constructor.newInstance(outline);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot create a PageStructure", e);
        }
    }
}
