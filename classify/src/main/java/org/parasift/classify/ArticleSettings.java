package org.parasift.classify;

import org.parasift.features.LineMemory;

/**
 * Holds what a caller knows or requests about the article to classify.
 *
 * @param site the {@linkplain LineMemory#siteKey key} of its site
 * @param title its title, or an empty string
 * @param anyTopic whether the topic filter is bypassed
 */
record ArticleSettings(long site, String title, boolean anyTopic) {
    static final ArticleSettings DEFAULT = new ArticleSettings(LineMemory.siteKey(""), "", false);

    ArticleSettings withTitle(String other) {
        return new ArticleSettings(site, other, anyTopic);
    }
}
