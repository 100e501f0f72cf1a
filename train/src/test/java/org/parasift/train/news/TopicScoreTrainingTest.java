package org.parasift.train.news;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.TextScores;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureVector;
import org.parasift.features.Page;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.fit.TextScoreFitter;

class TopicScoreTrainingTest {
    private static final String WORLD =
            "The army crossed the border near the river and the ministers spoke of a treaty.";
    private static final String HOME =
            "The senator won the primary and voters spoke of taxes and of the school budget.";
    private static final String SPORT = "The striker scored twice and voters of the club cheered for the school team.";

    /** Thirty articles of each subject, a page on either, and sixty headlines of clickbait, of which a third teaches. */
    private static TopicScoreTraining topics() {
        List<RawArticle> raw = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            raw.add(article("world" + i, WORLD, ArticleSubject.GEOPOLITICS));
            raw.add(article("home" + i, HOME, ArticleSubject.OTHER));
            raw.add(article("side" + i, WORLD + " " + HOME, ArticleSubject.MIXED));
            raw.add(article("unclear" + i, HOME, ArticleSubject.UNCLEAR));
        }
        List<Example> pages = List.of(page("sport", SPORT), page("war", WORLD));
        List<String> clickbait = IntStream.range(0, 90)
                .mapToObj(i -> "Number " + i + " will surprise you")
                .toList();
        NewsData data = new NewsData(
                List.of(), pages, raw, clickbait, new HashSet<>(clickbait), Map.of(), Set.of(), new TreeMap<>());
        return new TopicScoreTraining(data, raw, NewsSettings.USUAL.textRecipe(), 1);
    }

    private static RawArticle article(String id, String text, ArticleSubject subject) {
        return new RawArticle(Article.of(id, List.of("Story " + id, text)), "site.org", "", "", subject);
    }

    private static Example page(String id, String text) {
        return new Example(Article.of(id, List.of(text)), 0, "on-topic", "", Sure.YES, "pages.org", 0);
    }

    @Test
    void whatIsLearnedFrom() {
        TopicScoreTraining topics = topics();
        Map<String, Long> rows = topics.rows().stream()
                .collect(Collectors.groupingBy(
                        row -> row.article().id().replaceAll("\\d.*", "") + " " + row.label(), Collectors.counting()));
        assertThat(rows)
                .containsOnly(
                        Map.entry("world geopolitics", 30L),
                        Map.entry("home other-subjects", 30L),
                        Map.entry("side geopolitics", 30L),
                        Map.entry("side other-subjects", 30L),
                        Map.entry("sport other-subjects", 1L),
                        Map.entry("Number  other-subjects", 2L));
        assertThat(topics.otherPages())
                .as("the page on a war is not on another subject")
                .extracting(row -> row.article().id())
                .containsExactly("sport");
    }

    @Test
    void anArticleWithTwoSidesScoresBetweenTheOthers() {
        TopicScoreTraining topics = topics();
        int[] all = IntStream.range(0, topics.rows().size()).toArray();
        TextScores score = TextScoreFitter.together(List.of(topics.fitter().fit(all, 1)));
        FeatureExtractor words =
                NewsSettings.USUAL.textRecipe().ofWholeArticles().compile();
        List<Double> scores = new ArrayList<>();
        for (String text : List.of(WORLD, WORLD + " " + HOME, HOME)) {
            Page page = new Page();
            page.open(Article.of("new", List.of(text)), words.tokenizer());
            FeatureVector vector = new FeatureVector();
            words.extract(page, 0, vector);
            double[] into = new double[1];
            score.score(vector, into);
            scores.add(into[0]);
        }
        assertThat(scores).isSorted();
        assertThat(scores.get(0)).isNegative();
        assertThat(scores.get(2)).isPositive();
    }
}
