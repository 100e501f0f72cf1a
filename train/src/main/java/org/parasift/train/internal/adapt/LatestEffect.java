package org.parasift.train.internal.adapt;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;

/**
 * Measures how much the last quarter of the labelled articles changed the model, which indicates whether more labels will
 * help (Bloodgood and Vijay-Shanker, A method for stopping active learning based on stabilizing predictions, 2009).
 *
 * @param articles the number of articles in the last quarter; 0 if there are too few to tell
 * @param changed the number of paragraphs that are dropped only with their labels, or only without
 * @param paragraphs the number of paragraphs compared
 */
public record LatestEffect(int articles, int changed, int paragraphs) {
    /** With fewer labelled articles, stable predictions do not show that learning has finished. */
    private static final int MIN_ARTICLES = 40;

    private static final double SETTLED = 0.002;

    /**
     * Measures the effect on all articles of a site.
     *
     * @param after the model adapted to all labels
     * @param labelled the labelled articles, in the order of labelling
     */
    public static LatestEffect of(
            SiteAdapter adapter, ParagraphClassifier after, List<ArticleInput> site, Corpus labelled, long seed) {
        int paragraphs =
                site.stream().mapToInt(one -> one.article().paragraphs().size()).sum();
        List<Article> known = labelled.articles();
        if (known.size() < MIN_ARTICLES) {
            return new LatestEffect(0, 0, paragraphs);
        }
        int lately = (known.size() + 3) / 4;
        Set<String> last = new HashSet<>();
        known.subList(known.size() - lately, known.size()).forEach(article -> last.add(article.id()));
        ParagraphClassifier earlier = ParagraphClassifier.of(adapter.adapted(labelled.without(last), seed));
        long changed = DecisionChange.between(earlier, after, site).stream()
                .filter(DecisionChange::isAboutDropping)
                .count();
        return new LatestEffect(lately, (int) changed, paragraphs);
    }

    /** {@return whether further labels are unlikely to change the predictions} */
    public boolean isSettled() {
        return articles > 0 && changed <= SETTLED * paragraphs;
    }
}
