package org.parasift.bench.internal.templates;

import java.util.List;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.template.ArticleLines;
import org.parasift.classify.internal.template.TemplateKeys;
import org.parasift.features.LineMemory;
import org.parasift.text.Article;

/** An article with its site and title. */
record SiteArticle(String site, String title, Article article) {
    List<String> lines() {
        return article.paragraphs().stream().map(article::text).toList();
    }

    SiteArticle withLines(List<String> lines) {
        return new SiteArticle(site, title, Article.of(article.id(), lines));
    }

    /** Returns the key that a line has on this article's site, or {@link TemplateKeys#NONE}. */
    long key(String line, Match match, TemplateKeys keys) {
        keys.open(line, 0, line.length());
        return ArticleLines.key(LineMemory.siteKey(site), keys, match);
    }
}
