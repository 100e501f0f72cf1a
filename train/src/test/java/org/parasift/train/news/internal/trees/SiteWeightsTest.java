package org.parasift.train.news.internal.trees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.settings.Settings;

class SiteWeightsTest {
    private static Example row(String site) {
        return new Example(Article.of("a", List.of("text")), 0, "spam", "", Sure.YES, site, 0);
    }

    @Test
    void fourTimesTheRowsWeighTwice() {
        List<Example> rows = new ArrayList<>();
        for (int i = 0; i < 1200; i++) {
            rows.add(row("large.org"));
            if (i < 300) {
                rows.add(row("small.org"));
            }
        }
        SiteWeights weights = new SiteWeights(rows, Settings.defaults());
        assertThat(weights.of(row("small.org"))).isEqualTo(1);
        assertThat(weights.of(row("large.org"))).isCloseTo(0.5f, within(1e-6f));
        assertThat(weights.of(row("unheard-of.org"))).isEqualTo(1);
    }
}
