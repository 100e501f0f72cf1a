package org.parasift.classify.internal.parts.template;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.parts.template.ArticleLines.Line;
import org.parasift.text.Article;

class LineCounterTest {
    /** Returns a long line that differs from all others in a word, since numbers count as equal. */
    private static String unique(int number) {
        StringBuilder word = new StringBuilder();
        Integer.toString(number).chars().forEach(digit -> word.append((char) (digit - '0' + 'a')));
        return word + " is the only word that differs in this otherwise unremarkable and long line of text";
    }

    private static List<LineCounts> count(List<ArticleLines> articles) throws IOException {
        List<LineCounts> counts = new ArrayList<>();
        try (LineCounter counter = new LineCounter()) {
            articles.forEach(counter::add);
            counter.finish(counts::add);
        }
        return counts;
    }

    private static ArticleLines article(String site, String... lines) {
        return ArticleLines.of(site, Article.of("", List.of(lines)));
    }

    @Test
    void copiesOfAStoryWeighAsMuchAsOneArticle() throws IOException {
        List<LineCounts> counts = count(Collections.nCopies(8, article("a", unique(1), unique(2))));
        assertThat(counts).hasSize(2).allSatisfy(line -> {
            assertThat(line.articles()).isEqualTo(8);
            assertThat(line.weight()).isEqualTo(ArticleLines.UNIT);
            assertThat(line.recurs()).isFalse();
        });
    }

    @Test
    void oneExampleIsAnOriginalArticleEvenAmongManyCopies() throws IOException {
        ArticleLines original = article("a", unique(0), "footer");
        List<ArticleLines> articles = new ArrayList<>(List.of(original));
        for (int story = 1; story <= 50; story++) {
            articles.addAll(Collections.nCopies(2, article("a", unique(story), "footer")));
        }
        assertThat(count(articles))
                .singleElement()
                .satisfies(footer -> assertThat(footer.examples()).contains(original.fingerprint()));
    }

    @Test
    void aLineOfAnUpdatedStoryIsAlsoObservedInAnEarlyVersion() throws IOException {
        ArticleLines first = article("a", "Talks begin", unique(1));
        ArticleLines second = article("a", "Talks stall", unique(1), unique(2));
        ArticleLines third = article("a", "Talks fail", unique(1), unique(2), unique(3), unique(4), unique(5));
        assertThat(count(List.of(first, second, third)))
                .singleElement()
                .satisfies(
                        line -> assertThat(line.examples()).containsExactly(third.fingerprint(), first.fingerprint()));
    }

    @Test
    void sitesAreCountedSeparately() throws IOException {
        List<ArticleLines> articles = IntStream.range(0, 5)
                .mapToObj(i -> article(i < 3 ? "https://www.a.example/" + i : "b.example", unique(i), "footer"))
                .toList();
        assertThat(count(articles)).singleElement().satisfies(line -> {
            assertThat(line.site().name()).isEqualTo("a.example");
            assertThat(line.site().articles()).isEqualTo(3);
            assertThat(line.articles()).isEqualTo(3);
        });
    }

    @Test
    void aPartitionThatSpillsToDiskIsCountedWhole() throws IOException {
        List<ArticleLines> articles = IntStream.range(0, 5000)
                .mapToObj(i -> article("a", "header", unique(i), "header"))
                .toList();
        assertThat(count(articles)).singleElement().satisfies(line -> {
            assertThat(line.articles()).isEqualTo(5000);
            LongSummaryStatistics fingerprints =
                    articles.stream().mapToLong(ArticleLines::fingerprint).summaryStatistics();
            assertThat(line.examples()).containsExactly(fingerprints.getMin(), fingerprints.getMax());
        });
    }

    @Test
    void partitionsReturnEveryFieldOfTheirLines() throws IOException {
        Random random = new Random(1);
        List<Line> lines = IntStream.range(0, 3000)
                .mapToObj(i -> new Line(i, Match.values()[i % 3], random.nextInt(), 1 << 20 | i, i % 1025))
                .toList();
        List<Line> read = new ArrayList<>();
        try (LinePartitions partitions = new LinePartitions()) {
            for (Line line : lines) {
                partitions.add((int) line.key(), line);
            }
            partitions.forEach(0, (article, line) -> read.add(article == line.key() ? line : null));
        }
        assertThat(read).isEqualTo(lines);
    }

    @Test
    void theMemoryLimitKeepsTheSameMostFrequentLinesInAnyOrder() {
        Random random = new Random(1);
        LineCounts.Site site = new LineCounts.Site("a", 1000, 1000 * ArticleLines.UNIT);
        List<LineCounts> lines = new ArrayList<>();
        for (int i = 1; i <= 100; i++) {
            int length = random.nextInt(2000);
            lines.add(new LineCounts(site, i, Match.WORDS, 3 + i, 9999, 1, length, i, i));
        }
        List<List<Long>> results = new ArrayList<>();
        for (int round = 0; round < 20; round++) {
            Collections.shuffle(lines, random);
            Candidates candidates = new Candidates(50_000);
            lines.forEach(candidates::add);
            assertThat(candidates.exampleArticles().isEmpty()).isFalse();
            long omitted = candidates.omitted();
            for (long key = omitted + 1; key <= 100; key++) {
                candidates.observe(new Observation(key, 0, "line", 0.5, 0, Observation.Place.INSIDE, false));
            }
            results.add(candidates.observed().stream()
                    .map(line -> line.counts().key())
                    .toList());
        }
        assertThat(results.get(0)).hasSizeBetween(10, 50).endsWith(100L);
        assertThat(results).containsOnly(results.get(0));
    }
}
