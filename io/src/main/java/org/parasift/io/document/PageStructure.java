package org.parasift.io.document;

import org.parasift.classify.CleanedArticle;
import org.parasift.io.internal.markdown.Outline;

/**
 * The headings, lists, tables, links and other markup of a record that was read {@linkplain ReadOptions#withMarkdown for
 * Markdown}. {@link Document.Text#cleanedText} applies it. Immutable and thread-safe.
 */
public final class PageStructure {
    private final Outline outline;

    // PageOrigins calls this by reflection.
    PageStructure(Outline outline) {
        this.outline = outline;
    }

    String toMarkdown(CleanedArticle result, String address) {
        return outline.toMarkdown(result, address);
    }
}
