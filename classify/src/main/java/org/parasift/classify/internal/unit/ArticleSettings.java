package org.parasift.classify.internal.unit;

import java.util.Map;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.features.internal.learned.LineMemory;

/**
 * The inputs of a prediction other than the text.
 *
 * @param site the {@linkplain LineMemory#siteKey key} of the article's site
 * @param literalSite the key of its {@linkplain ArticleSite literal site}, which only templates use
 * @param title the article's title, or an empty string
 * @param cells the cells of the model's feature columns, by name
 * @param anyTopic whether the topic filter is off
 */
public record ArticleSettings(long site, long literalSite, String title, Map<String, String> cells, boolean anyTopic) {
    public static final ArticleSettings DEFAULT =
            new ArticleSettings(LineMemory.siteKey(""), LineMemory.siteKey(""), "", Map.of(), false);

    /** Returns a copy with another site. */
    public ArticleSettings withSite(String name) {
        long key = LineMemory.siteKey(name);
        return new ArticleSettings(key, key, title, cells, anyTopic);
    }

    /** Returns a copy with the normalized names of another site. */
    public ArticleSettings withTemplateSite(ArticleSite other) {
        return new ArticleSettings(
                LineMemory.siteKey(other.name()), LineMemory.siteKey(other.literalName()), title, cells, anyTopic);
    }

    /** Returns a copy with another title. */
    public ArticleSettings withTitle(String other) {
        return new ArticleSettings(site, literalSite, other, cells, anyTopic);
    }

    /** Returns a copy with other cells. */
    public ArticleSettings withCells(Map<String, String> other) {
        return new ArticleSettings(site, literalSite, title, other, anyTopic);
    }

    /** Returns these settings with the topic filter off or on. */
    public ArticleSettings withAnyTopic(boolean other) {
        return other == anyTopic ? this : new ArticleSettings(site, literalSite, title, cells, other);
    }

    /** Returns whether an article has the same scores and topic under other settings. */
    public boolean givesSameScores(ArticleSettings other) {
        return site == other.site
                && literalSite == other.literalSite
                && title.equals(other.title)
                && cells.equals(other.cells);
    }
}
