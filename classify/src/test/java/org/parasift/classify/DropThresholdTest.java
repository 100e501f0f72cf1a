package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.FineTuning;
import org.parasift.text.Article;

class DropThresholdTest {
    private static final List<Article> ARTICLES = Briefs.about("Ukrain|season|shares").stream()
            .map(brief -> Article.of("", List.of(brief, "More to follow", "Photo: Ann Lee")))
            .toList();

    @ParameterizedTest
    @ValueSource(doubles = {0.001, 0.1, 0.5, 0.99})
    void paragraphsAreDroppedFromTheThreshold(double threshold) {
        assertDropsFrom(threshold, ParagraphClassifier.builtIn().model());
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.001, 0.1, 0.5, 0.99})
    void aFineTunedModelDropsFromTheThresholdToo(double threshold) {
        FineTuning tuning = FineTuning.of(1, 0.1, new long[0], new double[0], false);
        assertDropsFrom(
                threshold,
                FeatureWeights.of(ParagraphClassifier.builtIn().model())
                        .fineTuned(tuning)
                        .orElseThrow());
    }

    private static void assertDropsFrom(double threshold, Model model) {
        ArticleCleaner cleaner =
                ArticleCleaner.of(ParagraphClassifier.of(model)).anyTopic().dropThreshold(threshold);
        for (Article article : ARTICLES) {
            for (Verdict verdict : cleaner.clean(article).verdicts()) {
                assertThat(verdict.decision() == Decision.DROP).isEqualTo(verdict.probability("spam") >= threshold);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, 0.5, 1})
    void theTopicFilterRemovesTheSameArticles(double threshold) {
        ArticleCleaner cleaner = ArticleCleaner.builtIn().dropThreshold(0.6).dropThreshold(threshold);
        int offTopic = 0;
        for (Article article : ARTICLES) {
            CleanedArticle usual = ArticleCleaner.builtIn().clean(article);
            CleanedArticle moved = cleaner.clean(article);
            assertThat(moved.topic()).isEqualTo(usual.topic());
            assertThat(moved.isDroppedAsOffTopic()).isEqualTo(usual.isDroppedAsOffTopic());
            offTopic += usual.isDroppedAsOffTopic() ? 1 : 0;
        }
        assertThat(offTopic).isBetween(1, ARTICLES.size() - 1);
    }

    @ParameterizedTest
    @ValueSource(doubles = {-0.1, 1.1, Double.NaN})
    void aValueOutsideTheRangeIsRefused(double threshold) {
        assertThatThrownBy(() -> ArticleCleaner.builtIn().dropThreshold(threshold))
                .hasMessageContaining("0 to 1");
    }
}
