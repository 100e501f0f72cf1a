package org.parasift.classify;

import org.parasift.features.LineMemory;

/** Holds an article's {@linkplain LineMemory#siteKey site key}, its title or "", and whether the topic filter is off. */
record ArticleSettings(long site, String title, boolean anyTopic) {
    static final ArticleSettings DEFAULT = new ArticleSettings(LineMemory.siteKey(""), "", false);

    ArticleSettings withTitle(String other) {
        return new ArticleSettings(site, other, anyTopic);
    }
}
