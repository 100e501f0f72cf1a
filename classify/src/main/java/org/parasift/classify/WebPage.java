package org.parasift.classify;

import org.parasift.text.Article;

/**
 * The visible text of a web page, with the markup around each paragraph and the declared metadata. Get one from {@code
 * ArticleIO.fromHtml} in {@code parasift-io}, and pass it to a cleaner or a classifier. Immutable and thread-safe.
 */
public abstract class WebPage implements ArticleInput {
    /** Creates a page. Only Parasift extends this class. */
    protected WebPage() {}

    /** {@return the visible text, one paragraph per block} */
    @Override
    public abstract Article article();

    /** {@return the metadata that the page declares} */
    public abstract PageMetadata metadata();

    /** {@return the title that the page declares, or an empty string} */
    @Override
    public String title() {
        return metadata().title();
    }

    /** {@return the URL that the page declares, or an empty string} */
    @Override
    public String site() {
        return metadata().url();
    }

    @Override
    public String toString() {
        return "WebPage[" + article().paragraphs().size() + " blocks, " + metadata() + "]";
    }
}
