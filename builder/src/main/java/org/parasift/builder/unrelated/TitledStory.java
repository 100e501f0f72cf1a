package org.parasift.builder.unrelated;

import java.util.List;
import org.parasift.text.Article;

/**
 * A real English article whose first paragraph is its headline.
 *
 * @param article the article as it was scraped, with its boilerplate
 * @param story the paragraphs that the network takes for story
 */
record TitledStory(Text.Subject subject, Article article, List<String> story) {
    String title() {
        return article.text(0);
    }
}
