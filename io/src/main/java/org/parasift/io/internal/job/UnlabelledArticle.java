package org.parasift.io.internal.job;

import org.parasift.classify.ArticleInput;
import org.parasift.text.Article;

/** An unlabelled article with its boilerplate. The site and the title are empty if unknown. */
public record UnlabelledArticle(Article article, String site, String title) implements ArticleInput {}
