package org.parasift.train.internal.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.list;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ArticleListTest {
    private record Numbered(int number) implements ArticleList.Entry {
        @Override
        public View brief() {
            return View.of("number", number);
        }

        @Override
        public View full() {
            return brief().and("text", "The talks ended.");
        }

        @Override
        public long textLength() {
            return 16;
        }
    }

    @Test
    void aLongListHasNoGapsAndCountsWhatItCuts() {
        ArticleList articles = new ArticleList(3, 1000);
        for (int number = 0; number < 12_000; number++) {
            articles.add(new Numbered(number), number);
        }
        View view = articles.view("kept", "Kept articles").orElseThrow();
        assertThat(view)
                .containsEntry("count", "12,000")
                .containsEntry("truncated", "3")
                .containsEntry("withoutText", "9,997")
                .containsEntry("unlisted", "2,000");
        assertThat(view.get("articles"))
                .asInstanceOf(list(View.class))
                .isEqualTo(IntStream.range(0, 10_000)
                        .mapToObj(rank ->
                                rank < 3 ? new Numbered(11_999 - rank).full() : new Numbered(11_999 - rank).brief())
                        .toList());
    }
}
