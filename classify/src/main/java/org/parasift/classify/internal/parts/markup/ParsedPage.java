package org.parasift.classify.internal.parts.markup;

import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.PageMetadata;
import org.parasift.classify.WebPage;
import org.parasift.text.Article;

/** The only implementation of {@link WebPage}. It adds the structure that a {@link PageBuilder} has recorded. Immutable. */
public final class ParsedPage extends WebPage {
    private final Article article;
    private final PageMetadata metadata;
    private final PageTree tree;

    ParsedPage(Article article, PageMetadata metadata, PageTree tree) {
        this.article = article;
        this.metadata = metadata;
        this.tree = tree;
    }

    /** Returns the structure of a page that a parser has produced. */
    public static ParsedPage of(WebPage page) {
        if (page instanceof ParsedPage parsed) {
            return parsed;
        }
        throw new IllegalArgumentException(page.getClass() + " is not a page from ArticleIO.fromHtml");
    }

    @Override
    public Article article() {
        return article;
    }

    @Override
    public PageMetadata metadata() {
        return metadata;
    }

    /**
     * Checks whether the page seems to hold many articles, most of which cleaning removes. Such a page should be split
     * before it is cleaned.
     *
     * @param removed tests the index of a paragraph, as {@code CleanedArticle.isRemoved} does
     * @return true if most of the prose is removed although it is in many similar blocks
     */
    public boolean losesArticles(IntPredicate removed) {
        return LostArticles.in(tree, removed);
    }

    public PageTree tree() {
        return tree;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ParsedPage page
                && article.equals(page.article)
                && metadata.equals(page.metadata)
                && tree.equals(page.tree);
    }

    @Override
    public int hashCode() {
        return 31 * article.hashCode() + metadata.hashCode();
    }
}
