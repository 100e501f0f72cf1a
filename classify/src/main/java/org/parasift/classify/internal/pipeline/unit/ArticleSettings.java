package org.parasift.classify.internal.pipeline.unit;

import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.features.internal.learned.LineMemory;

/**
 * The inputs of a prediction other than the text.
 *
 * @param site the {@linkplain LineMemory#siteKey key} of the article's site
 * @param literalSite the key of its {@linkplain ArticleSite literal site}, which only templates use
 * @param title the article's title, or an empty string
 * @param anyTopic whether the topic filter is off
 */
public record ArticleSettings(long site, long literalSite, String title, boolean anyTopic) {
    public static final ArticleSettings DEFAULT =
            new ArticleSettings(LineMemory.siteKey(""), LineMemory.siteKey(""), "", false);

    /** Returns a copy with another site. */
    public ArticleSettings withSite(String name) {
        long key = LineMemory.siteKey(name);
        return new ArticleSettings(key, key, title, anyTopic);
    }

    /** Returns a copy with the normalized names of another site. */
    public ArticleSettings withTemplateSite(ArticleSite other) {
        return new ArticleSettings(
                LineMemory.siteKey(other.name()), LineMemory.siteKey(other.literalName()), title, anyTopic);
    }

    /** Returns a copy with another title. */
    public ArticleSettings withTitle(String other) {
        return new ArticleSettings(site, literalSite, other, anyTopic);
    }

    /** Returns these settings with the topic filter off or on. */
    public ArticleSettings withAnyTopic(boolean other) {
        return other == anyTopic ? this : new ArticleSettings(site, literalSite, title, other);
    }

    /** Returns whether an article has the same scores and topic under other settings. */
    public boolean givesSameScores(ArticleSettings other) {
        return site == other.site && literalSite == other.literalSite && title.equals(other.title);
    }
}
