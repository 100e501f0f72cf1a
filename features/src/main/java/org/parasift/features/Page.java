package org.parasift.features;

import java.util.List;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.Tokenizer;

/**
 * A reusable buffer that holds a text or an article for {@link FeatureExtractor#extract(Page, int, FeatureVector)}. Analyses of
 * the whole article are computed on first use, and cached until the next one is opened.
 *
 * <p>Not thread-safe. A reused page stops allocating.
 */
public final class Page {
    private final AnalyzedPage analyzed = new AnalyzedPage();
    private String text = "";

    /** The paragraphs of an article. Empty for a plain text, which is one paragraph. */
    private List<Paragraph> paragraphs = List.of();

    /** Creates a page without paragraphs. */
    public Page() {}

    /**
     * Opens an article.
     *
     * @param article the article
     * @param tokenizer the extractor's {@linkplain FeatureExtractor#tokenizer() tokenizer}
     */
    public void open(Article article, Tokenizer tokenizer) {
        analyzed.open(article, tokenizer);
        text = article.text();
        paragraphs = article.paragraphs();
    }

    /**
     * Opens a text as an article of one paragraph, even if it is blank.
     *
     * @param plain the text
     * @param tokenizer the extractor's {@linkplain FeatureExtractor#tokenizer() tokenizer}
     */
    public void open(String plain, Tokenizer tokenizer) {
        analyzed.open(plain, tokenizer);
        text = plain;
        paragraphs = List.of();
    }

    /** {@return the number of paragraphs} */
    public int paragraphs() {
        return analyzed.paragraphs();
    }

    AnalyzedPage analyzed() {
        return analyzed;
    }

    String text() {
        return text;
    }

    /** Returns the start of a paragraph in {@link #text()}. */
    int start(int paragraph) {
        return paragraphs.isEmpty() ? 0 : paragraphs.get(paragraph).start();
    }

    /** Returns the end of a paragraph in {@link #text()}, exclusive. */
    int end(int paragraph) {
        return paragraphs.isEmpty() ? text.length() : paragraphs.get(paragraph).end();
    }
}
