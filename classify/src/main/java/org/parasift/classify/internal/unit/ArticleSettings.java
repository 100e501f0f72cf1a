package org.parasift.classify.internal.unit;

import org.parasift.features.LineMemory;

/**
 * The inputs of a prediction other than the text.
 *
 * @param site the {@linkplain LineMemory#siteKey key} of the article's site
 * @param title the article's title, or an empty string
 * @param anyTopic whether the topic filter is off
 */
public record ArticleSettings(long site, String title, boolean anyTopic) {
    public static final ArticleSettings DEFAULT = new ArticleSettings(LineMemory.siteKey(""), "", false);

    /** Returns a copy with another site. */
    public ArticleSettings withSite(String name) {
        return new ArticleSettings(LineMemory.siteKey(name), title, anyTopic);
    }

    /** Returns a copy with another title. */
    public ArticleSettings withTitle(String other) {
        return new ArticleSettings(site, other, anyTopic);
    }

    /** Returns these settings with the topic filter off or on. */
    public ArticleSettings withAnyTopic(boolean other) {
        return other == anyTopic ? this : new ArticleSettings(site, title, other);
    }

    /** Returns whether an article has the same scores and topic under other settings. */
    public boolean givesSameScores(ArticleSettings other) {
        return site == other.site && title.equals(other.title);
    }
}
