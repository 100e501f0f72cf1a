package org.parasift.train.news;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.examples.Kinds;

class NewsTrainerTest {
    /** Site spam learns headlines and repeats from splices, and no foreign prose. */
    @ParameterizedTest
    @CsvSource({"body, 0.03", "title, 1", "repeat, 0.3", "teaser, 0.25", "blurb, 0"})
    void aSplicedRowWeighsWhatItsKindDoes(String kind, float weight) {
        assertThat(NewsTrainer.weight(kind, NewsSettings.USUAL, Settings.defaults()))
                .isEqualTo(weight);
    }

    /** Other stories are put into labelled articles too, unless these may hold such prose; their own is put nowhere. */
    @Test
    void purelyLabelledArticlesAreHostsOnly() {
        List<RawArticle> raw = new ArrayList<>();
        List<Example> labelled = new ArrayList<>();
        Map<String, Integer> clusters = new HashMap<>();
        for (int a = 0; a < 80; a++) {
            String id = (a < 5 ? "pure" : a < 10 ? "mixed" : a < 15 ? "unsure" : a < 20 ? "sport" : "plain") + a;
            ArticleSubject subject = id.startsWith("sport") ? ArticleSubject.OTHER : ArticleSubject.GEOPOLITICS;
            String text = "The story of " + id + " went on for a long time, said a person who knows of it.";
            Article article = Article.of(id, Collections.nCopies(6, text));
            if (a > 2) { // labelled articles need not be among the raw ones
                raw.add(new RawArticle(article, "site.org", "", "A title of article " + id, subject));
            }
            clusters.put(id, a);
            for (int p = 0; p < 6 && a < 20; p++) {
                String label = id.startsWith("mixed") && p == 3 ? "spam" : "on-topic";
                Sure doubt = a % 2 == 0 ? Sure.NO : Sure.MIXED;
                Sure sure = id.startsWith("unsure") && p == 3 ? doubt : Sure.YES;
                labelled.add(new Example(article, p, label, "", sure, "site.org", 0));
            }
        }
        NewsData data =
                new NewsData(labelled, List.of(), raw, List.of(), Set.of(), clusters, Set.of(), new TreeMap<>());
        List<Example> rows = NewsTrainer.synthetic(data, 300, Settings.defaults());
        for (String host : List.of("pure0", "pure4", "plain")) {
            assertThat(rows)
                    .anyMatch(row -> row.kind().equals("body") && row.text().contains(host));
        }
        assertThat(rows)
                .anyMatch(row -> row.kind().equals("title") && row.text().endsWith("pure4"));
        for (String other : List.of("mixed", "unsure", "sport")) {
            assertThat(rows).noneMatch(row -> row.text().contains(other));
        }
        assertThat(rows.stream().filter(row -> row.kind().equals(Kinds.BLURB)))
                .isNotEmpty()
                .noneMatch(row -> row.text().contains("pure"));
    }
}
