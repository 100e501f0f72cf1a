package org.parasift.train.news.internal.knowledge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.features.LineMemory;
import org.parasift.features.Page;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.news.internal.knowledge.LineMemoryLearner.Source;

class LineMemoryLearnerTest {
    private static final Tokenizer TOKENIZER = Tokenizer.standard();

    private static final List<Source> ARTICLES = List.of(
            source(0, "b.org", "Read our 12 newsletters", "The envoy met Maria Lopez on Monday."),
            source(1, "a.org", "Read our 3 newsletters", "Read our 3 newsletters", "Only here."),
            source(2, "b.org", "Read our 5 newsletters", "The envoy met John Smith on Friday."));

    private static Source source(int cluster, String site, String... paragraphs) {
        return new Source(Article.of("article " + cluster, List.of(paragraphs)), site, cluster);
    }

    /** In how many articles of how many sites a text was seen, as a line and as a template. */
    private static List<Integer> seen(LineMemory memory, String text) {
        Page page = new Page();
        page.open(Article.of("asked", List.of(text)), TOKENIZER);
        List<Integer> counts = new ArrayList<>();
        for (long key : new long[] {LineMemory.lineKey(page, 0), LineMemory.templateKey(page, 0)}) {
            int row = IntStream.range(0, memory.size())
                    .filter(i -> memory.key(i) == key)
                    .findFirst()
                    .orElse(-1);
            counts.add(row < 0 ? 0 : memory.articles(row));
            counts.add(row < 0 ? 0 : memory.sites(row));
        }
        return counts;
    }

    private static LineMemory learn(int least) {
        return LineMemoryLearner.learn(ARTICLES, least, TOKENIZER);
    }

    @Test
    void countsArticlesAndSitesWhateverTheNumbersAndNames() {
        LineMemory memory = learn(2);
        assertThat(seen(memory, "Read our 99 newsletters")).containsExactly(3, 2, 3, 2);
        assertThat(seen(memory, "The envoy met Ann Miller on Sunday.")).containsExactly(0, 0, 2, 1);
    }

    @Test
    void copiesOfAStoryCountOnce() {
        Source copy = new Source(ARTICLES.get(2).article(), "b.org", 0);
        LineMemory memory = LineMemoryLearner.learn(List.of(ARTICLES.get(0), ARTICLES.get(1), copy), 2, TOKENIZER);
        assertThat(seen(memory, "Read our 99 newsletters")).containsExactly(2, 2, 2, 2);
        assertThat(seen(memory, "The envoy met Ann Miller on Sunday.")).containsExactly(0, 0, 0, 0);
    }

    @Test
    void whatStandsInTooFewArticlesIsNoMemory() {
        assertThat(seen(learn(3), "The envoy met Ann Miller on Sunday.")).containsExactly(0, 0, 0, 0);
        assertThat(seen(learn(2), "Only here.")).containsExactly(0, 0, 0, 0);
    }
}
