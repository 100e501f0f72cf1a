package org.parasift.builder.bench.quality;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.parasift.builder.data.SplicingArticle;
import org.parasift.builder.data.SplicingPool;
import org.parasift.train.corpus.Example;

class TestSplicesTest {
    private static final String WORDS = " with so many words behind it that nobody could take it for a headline.";

    @ParameterizedTest
    @EnumSource
    void theSameSeedGivesTheSameArticlesAndAnotherSeedOthers(TestSplices splices) {
        assertThat(splices.make(pool(), 1)).isEqualTo(splices.make(pool(), 1));
        assertThat(splices.make(pool(), 1)).isNotEqualTo(splices.make(pool(), 2));
    }

    @ParameterizedTest
    @EnumSource
    void labelsAreTrue(TestSplices splices) {
        SplicingPool pool = pool();
        Set<String> kinds = new HashSet<>();
        for (long seed = 0; seed < 20; seed++) {
            for (Example row : splices.make(pool, seed)) {
                kinds.add(row.kind());
                String host = row.article().id().replaceFirst("^.*(host-\\d+)$", "$1");
                String text = row.text();
                switch (row.kind()) {
                    case "" -> {
                        assertThat(text).startsWith(host + " ");
                        assertThat(row.isCounted()).isFalse();
                    }
                    case TestSplices.TITLE -> {
                        assertThat(text).isEqualTo("Title of " + host);
                        assertThat(row.paragraph()).isZero();
                        assertThat(row.label()).isEqualTo("on-topic");
                    }
                    case TestSplices.REPEATED -> {
                        assertThat(text.toLowerCase(java.util.Locale.ROOT)).startsWith("title of " + host);
                        assertThat(row.article().text(0)).isEqualTo("Title of " + host);
                        assertThat(row.paragraph()).isPositive();
                    }
                    case TestSplices.UNRELATED -> assertThat(text).containsPattern("^other-\\d+ ");
                    case TestSplices.GEOPOLITICAL ->
                        assertThat(text).containsPattern("^host-\\d+ ").doesNotStartWith(host + " ");
                    case TestSplices.TAIL -> assertThat(text).doesNotContain(host);
                    default -> throw new AssertionError(row.kind());
                }
                boolean spam = TestSplices.KINDS.contains(row.kind());
                assertThat(row.label()).isEqualTo(spam ? "spam" : "on-topic");
                assertThat(row.isCounted()).isEqualTo(!row.kind().isEmpty());
            }
        }
        Set<String> expected = new HashSet<>(TestSplices.KINDS);
        expected.addAll(List.of("", TestSplices.TITLE));
        assertThat(kinds).isEqualTo(expected);
    }

    @ParameterizedTest
    @EnumSource
    void tailsAreBehindTheEnd(TestSplices splices) {
        for (Example row : splices.make(pool(), 3)) {
            if (row.kind().equals(TestSplices.TAIL)) {
                List<String> after = IntStream.range(
                                row.paragraph(), row.article().paragraphs().size())
                        .mapToObj(row.article()::text)
                        .toList();
                assertThat(after).noneMatch(text -> text.endsWith(WORDS));
            }
        }
    }

    @Test
    void aTitleThatIsUnknownOrStandsInTheTextIsNotPutIn() {
        List<SplicingArticle> hosts = List.of(
                article("host-7", "site-7", 7, ""),
                new SplicingArticle("host-8", "s", 8, "Plain", List.of("PLAIN"), List.of(0)));
        for (TestSplices splices : TestSplices.values()) {
            List<Example> rows = splices.make(pool(hosts), 1);
            assertThat(rows).isNotEmpty();
            assertThat(rows)
                    .noneMatch(row ->
                            row.kind().equals(TestSplices.TITLE) || row.kind().equals(TestSplices.REPEATED));
        }
    }

    @Test
    void articlesOfOneSiteOrClusterAreRelated() {
        SplicingArticle article = article("host-1", "site-1", 1, "");
        assertThat(TestSplices.areUnrelated(article, article("other-1", "site-1", 2, "")))
                .isFalse();
        assertThat(TestSplices.areUnrelated(article, article("other-1", "site-2", 1, "")))
                .isFalse();
        assertThat(TestSplices.areUnrelated(article, article("other-1", "site-2", 2, "")))
                .isTrue();
    }

    private static SplicingPool pool() {
        return pool(articles("host", 0));
    }

    private static SplicingPool pool(List<SplicingArticle> hosts) {
        List<String> headlines = List.of(
                "Ten cats who know better",
                "Five ways to peel a pear",
                "Rain to fall on Monday",
                "Band plays one more song");
        return new SplicingPool(hosts, articles("host", 0), articles("other", 10), headlines);
    }

    private static List<SplicingArticle> articles(String name, int number) {
        List<SplicingArticle> articles = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            articles.add(article(name + "-" + i, "site-" + (number + i), number + i, "Title of " + name + "-" + i));
        }
        return articles;
    }

    private static SplicingArticle article(String id, String site, int cluster, String title) {
        List<String> paragraphs = new ArrayList<>();
        for (int p = 0; p < 8; p++) {
            paragraphs.add(id + " says a sentence, number " + p + "," + WORDS);
        }
        return new SplicingArticle(
                id,
                site,
                cluster,
                title,
                paragraphs,
                paragraphs.stream().map(text -> 22).toList());
    }
}
