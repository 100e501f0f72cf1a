package org.parasift.builder.development;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.parasift.builder.data.NewsData;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

class MovedNoticeSetTest {
    @Test
    void eachDistinctNoticeIsAloneInTheMiddleOfACopy() {
        assertThat(copies(5, spam("Staff", "byline"), spam("Ad", "furniture"), spam("Ad", "furniture")))
                .containsExactly("1 2 [Staff] 3 4 5", "1 2 [Ad] 3 4 5");
    }

    @Test
    void teasersMixedLinesAndRepeatsOfTheStoryAreLeftOut() {
        Example mixed = spam("Mixed", "promo").withLabel(NewsData.SPAM, "promo", Sure.MIXED);

        assertThat(copies(4, spam("More", "teaser"), mixed, spam("1", "furniture"), spam("Share", "promo")))
                .containsExactly("1 2 [Share] 3 4");
    }

    @Test
    void aStoryOfThreeLinesHasNoMiddle() {
        assertThat(copies(3, spam("Share", "promo"))).isEmpty();
    }

    private static Example spam(String text, String kind) {
        return Example.ofText("a", text, NewsData.SPAM, "").withLabel(NewsData.SPAM, kind, Sure.YES);
    }

    /** Returns the copies of a story of numbered lines, with spam in brackets. */
    private static List<String> copies(int storyLines, Example... spam) {
        List<Example> article = new ArrayList<>(List.of(spam));
        for (int line = 1; line <= storyLines; line++) {
            article.add(Example.ofText("a", "" + line, NewsData.ON_TOPIC, ""));
        }
        return MovedNoticeSet.copies(article).stream()
                .map(copy -> copy.stream()
                        .map(row -> NewsData.isSpam(row) ? "[" + row.text() + "]" : row.text())
                        .collect(Collectors.joining(" ")))
                .toList();
    }
}
