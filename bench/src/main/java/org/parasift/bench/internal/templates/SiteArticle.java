package org.parasift.bench.internal.templates;

import java.util.List;
import org.parasift.text.Article;

/** An article with its site and title. */
record SiteArticle(String site, String title, Article article) {
    List<String> lines() {
        return article.paragraphs().stream().map(article::text).toList();
    }
}
