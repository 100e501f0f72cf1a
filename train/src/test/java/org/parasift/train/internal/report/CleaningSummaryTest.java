package org.parasift.train.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.io.internal.numerals.NumberFormats;

class CleaningSummaryTest {
    @Test
    void largeCountsAreGrouped() {
        CleanedArticle article = ArticleCleaner.builtIn()
                .anyTopic()
                .keep("talks")
                .drop("advert")
                .clean("Advert\nThe talks go on now.\n");
        assertThat(CleaningResult.of(article).removedCharCount())
                .isEqualTo(article.original().text().length() - article.text().length());
        CleaningSummary summary = new CleaningSummary(RemovalTerms.NEWS);
        for (int i = 0; i < 500_000; i++) {
            summary.add(article);
        }
        assertThat(summary.read()).isEqualTo("500,000 articles: kept 500,000, dropped 0 as off-topic");
        assertThat(summary.removed()).isEqualTo("500,000 of 1,000,000 paragraphs (25.0% of the text)");
        assertThat(summary.removedFromKept()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0.0%", "1, 3, 33.3%", "2, 3, 66.7%", "1, 2000, 0.1%", "1, 2001, 0.0%", "7, 7, 100.0%"})
    void percentagesAreRoundedHalfUp(long part, long whole, String shown) {
        assertThat(NumberFormats.percentOf(part, whole)).isEqualTo(shown);
    }
}
