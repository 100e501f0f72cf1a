package org.parasift.classify;

import java.util.Map;
import org.parasift.text.Article;

/**
 * An article with its title and site, to classify or clean. A record of your own can implement it:
 *
 * <pre>{@code
 * record Row(Article article, String title, String site) implements ArticleInput {}
 *
 * List<Verdict> verdicts = classifier.classify(new Row(article, title, url));
 * }</pre>
 *
 * <p>The title, the site and the columns are requested only if the model uses them. A {@link WebPage} is an input that also has markup.
 */
public interface ArticleInput {
    /** {@return the text and its paragraphs} */
    Article article();

    /** {@return the title, which is evidence of the article's topic, or an empty string} */
    default String title() {
        return "";
    }

    /** {@return the site's name or the article's URL, which selects the site templates, or an empty string} */
    default String site() {
        return "";
    }

    /** {@return the other cells of the text's row by name, among which must be the feature columns of the model} */
    default Map<String, String> columns() {
        return Map.of();
    }
}
