package org.parasift.io.document;

import java.util.function.BiFunction;
import org.parasift.classify.CleanedArticle;

/**
 * The headings, lists, tables, links and other markup of a record that was read for
 * Markdown. {@code InputDocument.Text.cleanedText} applies it. Immutable and thread-safe.
 */
public final class PageStructure {
    private final BiFunction<CleanedArticle, String, String> renderer;

    /**
     * Creates a structure. Only a reader of HTML needs this.
     *
     * @param renderer writes the kept text as Markdown, given the result and the page's address; must be thread-safe
     */
    public PageStructure(BiFunction<CleanedArticle, String, String> renderer) {
        this.renderer = renderer;
    }

    public String toMarkdown(CleanedArticle result, String address) {
        return renderer.apply(result, address);
    }
}
