package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

class EqualityTest {
    private static final String STORY = "Peru and Ecuador reopened the border bridge at Huaquillas on Monday.\n";

    @Test
    void probabilitiesAreComparedByLabelAndValue() {
        Probabilities probabilities = new Probabilities(List.of("a", "b"), new double[] {0.25, 0.75});
        Probabilities same = new Probabilities(List.of("a", "b"), new double[] {0.25, 0.75});
        assertThat(probabilities)
                .isEqualTo(same)
                .hasSameHashCodeAs(same)
                .isNotEqualTo(new Probabilities(List.of("a", "c"), new double[] {0.25, 0.75}))
                .isNotEqualTo(new Probabilities(List.of("a", "b"), new double[] {0.75, 0.25}));
    }

    @Test
    void resultsForTheSameTextAreEqual() {
        ParagraphClassifier classifier = ParagraphClassifier.builtIn();
        List<Function<Article, Object>> results = List.of(
                classifier::classify,
                classifier::explain,
                article -> ArticleCleaner.of(classifier).clean(article).removed());
        for (Function<Article, Object> result : results) {
            Object same = result.apply(article("Follow us on Twitter"));
            assertThat(result.apply(article("Follow us on Twitter")))
                    .isEqualTo(same)
                    .hasSameHashCodeAs(same)
                    .isNotEqualTo(result.apply(article("Follow us on Threads")));
        }
    }

    private static Article article(String prompt) {
        return ParagraphSplitter.split("a", STORY + prompt);
    }
}
