package org.parasift.train.news;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.parasift.classify.TextScores;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.FeatureVector;
import org.parasift.features.Page;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.fit.TextScoreFitter;
import org.parasift.train.news.internal.examples.NewsExamples;

/**
 * Trains the linear score for off-topic articles on labelled articles, pages and clickbait. The articles are all
 * political, so pages and clickbait supply the words of sport, food and gossip. A page counts as off-topic if a score
 * trained on the articles alone says so.
 */
final class TopicScoreTraining {
    private static final String GEOPOLITICS = "geopolitics";
    private static final List<String> LABELS = List.of(GEOPOLITICS, NewsSettings.SUBJECT_SCORE);

    /** The number of headlines that form one row. */
    private static final int HEADLINES_A_PAGE = 25;

    private static final int CLICKBAIT_SHARE = 3;

    /** Pages are few, and only they have the words of sport, food and hobbies. */
    private static final float PAGE_WEIGHT = 4;

    /** {@link ArticleSubject#MIXED} articles train as both labels, so that domestic words do not indicate geopolitics. */
    private static final float SIDE_WEIGHT = 0.05f;

    private final FeatureExtractor words;
    private final List<Example> rows = new ArrayList<>();
    private final List<Float> weights = new ArrayList<>();
    private final List<Example> otherPages = new ArrayList<>();

    /** Collects the training rows, skipping articles whose topic is unclear. */
    TopicScoreTraining(NewsData data, List<RawArticle> raw, FeatureRecipe recipe, long seed) {
        this.words = recipe.ofWholeArticles().compile();
        for (RawArticle article : raw) {
            Article text = article.article();
            switch (article.subject()) {
                case GEOPOLITICS -> add(text, GEOPOLITICS, article.site(), 1);
                case OTHER -> add(text, NewsSettings.SUBJECT_SCORE, article.site(), 1);
                case MIXED -> LABELS.forEach(side -> add(text, side, article.site(), SIDE_WEIGHT));
                case UNCLEAR -> {}
            }
        }
        TextScores first = TextScoreFitter.together(
                List.of(fitter().fit(IntStream.range(0, rows.size()).toArray(), seed)));
        Page open = new Page();
        FeatureVector vector = new FeatureVector();
        double[] score = new double[1];
        List<Example> story = data.pages().stream()
                .filter(row -> row.counts() && !NewsData.isSpam(row))
                .toList();
        Example.byArticle(story).forEach((id, lines) -> {
            Article page = Article.of(id, lines.stream().map(Example::text).toList());
            String site = lines.get(0).site();
            open.open(oneText(page), words.tokenizer());
            words.extract(open, 0, vector);
            first.score(vector, score);
            if (score[0] > 0) {
                otherPages.add(new Example(page, 0, NewsData.SPAM, "", Sure.YES, site, 0));
                add(page, NewsSettings.SUBJECT_SCORE, site, PAGE_WEIGHT);
            }
        });
        List<String> clickbait = NewsExamples.everyNth(data.headlines(), 0, CLICKBAIT_SHARE).stream()
                .filter(data.clickbait()::contains)
                .toList();
        for (int i = 0; i < clickbait.size(); i += HEADLINES_A_PAGE) {
            List<String> page = clickbait.subList(i, Math.min(clickbait.size(), i + HEADLINES_A_PAGE));
            add(Article.of(page.get(0), page), NewsSettings.SUBJECT_SCORE, "", 1);
        }
    }

    private void add(Article article, String label, String site, float weight) {
        rows.add(Example.ofText(article.id(), oneText(article), label, site));
        weights.add(weight);
    }

    /** An article as a single paragraph. */
    private static String oneText(Article article) {
        return article.text().replace('\n', ' ');
    }

    List<Example> rows() {
        return rows;
    }

    /** Returns a spam row for each off-topic page. */
    List<Example> otherPages() {
        return otherPages;
    }

    /** Trains on the rows collected so far. */
    TextScoreFitter fitter() {
        float[] weight = new float[rows.size()];
        for (int r = 0; r < weight.length; r++) {
            weight[r] = weights.get(r);
        }
        return TextScoreFitter.ofArticles(NewsSettings.SUBJECT_SCORE, LABELS, rows, weight, words);
    }
}
