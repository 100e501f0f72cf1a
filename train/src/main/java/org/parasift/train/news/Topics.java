package org.parasift.train.news;

/**
 * Whether an article is about geopolitics.
 *
 * @deprecated Use {@link ArticleSubject}, which has the same constants and methods.
 */
@Deprecated(since = "0.4.0")
public enum Topics {
    GEOPOLITICS,
    MIXED,
    UNCLEAR,
    OTHER;

    public String text() {
        return toCurrent().text();
    }

    public static Topics of(String topic) {
        return valueOf(ArticleSubject.of(topic).name());
    }

    ArticleSubject toCurrent() {
        return ArticleSubject.valueOf(name());
    }
}
