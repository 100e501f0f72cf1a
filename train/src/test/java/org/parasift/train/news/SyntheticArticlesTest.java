package org.parasift.train.news;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.train.corpus.Example;
import org.parasift.train.news.internal.examples.Kinds;

class SyntheticArticlesTest {
    private static final List<String> TITLES = List.of("A headline of nobody's story", "Another one, just as foreign");

    private static List<SplicingArticle> articles(String about, int count) {
        List<SplicingArticle> articles = new ArrayList<>();
        for (int a = 0; a < count; a++) {
            List<String> paragraphs = new ArrayList<>();
            for (int p = 0; p < 8; p++) {
                paragraphs.add("The " + about + " of paragraph " + p + " in article " + a
                        + " went on for a long time, said a person who knows of it and wished to be named. It did not end there"
                        + " at all, others who were present said later.");
            }
            articles.add(article(about + a, about + ".example", "Title of " + about + " " + a, paragraphs));
        }
        return articles;
    }

    private static SplicingArticle article(String id, String site, String title, List<String> paragraphs) {
        List<Integer> words = paragraphs.stream().map(Sentences::words).toList();
        return new SplicingArticle(id, site, 0, title, paragraphs, words);
    }

    private static List<Example> splices(long seed) {
        SplicingPool pool = new SplicingPool(articles("war", 5), articles("treaty", 5), articles("song", 5), TITLES);
        return SyntheticArticles.make(pool, 300, seed);
    }

    @Test
    void everyPartSaysWhereItComesFrom() {
        assertThat(splices(1)).allSatisfy(row -> {
            switch (row.kind()) {
                case "body" -> assertThat(row.text()).contains("The war of");
                case "title" -> assertThat(row.text()).startsWith("Title of war");
                case Kinds.BLURB -> assertThat(row.text()).containsPattern("The (treaty|song) of");
                case Kinds.REPEAT -> assertThat(row.text()).doesNotContain("treaty", "song", "headline", "foreign");
                case Kinds.TEASER -> assertThat(row.text()).doesNotContain("war of");
                default -> throw new AssertionError(row.kind());
            }
            boolean own = row.kind().equals("body") || row.kind().equals("title");
            assertThat(row.label()).isEqualTo(own ? "on-topic" : "spam");
        });
    }

    @Test
    void everyKindOccursAndTitlesComeFirst() {
        List<Example> rows = splices(1);
        assertThat(rows.stream().map(Example::kind).distinct())
                .containsExactlyInAnyOrder("body", "title", Kinds.BLURB, Kinds.REPEAT, Kinds.TEASER);
        assertThat(rows.stream().filter(row -> row.kind().equals("title")))
                .allSatisfy(row -> assertThat(row.paragraph()).isZero());
        assertThat(rows.stream()
                        .map(row -> SyntheticArticles.number(row.article()))
                        .distinct())
                .hasSize(300);
    }

    @Test
    void titlesAreRepeatedAsTheyAreInCapitalsAndWithTheSitesName() {
        List<String> repeats = splices(1).stream()
                .filter(row -> row.kind().equals(Kinds.REPEAT))
                .map(Example::text)
                .toList();
        assertThat(repeats).contains("Title of war 1").anyMatch(text -> text.startsWith("TITLE OF WAR"));
        assertThat(repeats).anyMatch(text -> text.endsWith("| war.example"));
        List<SplicingArticle> nameless = articles("war", 5).stream()
                .map(host -> article(host.id(), "", host.title(), host.paragraphs()))
                .toList();
        assertThat(SyntheticArticles.make(new SplicingPool(nameless, nameless, List.of(), TITLES), 300, 1).stream()
                        .filter(row -> row.kind().equals(Kinds.REPEAT))
                        .map(Example::text))
                .isNotEmpty()
                .noneMatch(text -> text.matches(".*[-|–] *"));
    }

    @Test
    void sameSeedSameSplices() {
        assertThat(splices(4)).isEqualTo(splices(4));
        assertThat(splices(4)).isNotEqualTo(splices(5));
    }
}
