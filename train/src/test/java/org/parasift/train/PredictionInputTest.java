package org.parasift.train;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Decision;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.features.FeatureRecipe;
import org.parasift.io.ArticleIO;
import org.parasift.text.Article;

/** Prediction reads a string as training does. */
class PredictionInputTest {
    private static final List<String> TEXTS = List.of(
            "The keeper saved a late goal",
            "A header won the match",
            "Her goal decided the final",
            "A strong bank raised its rates",
            "The div yield of the bank fell",
            "Strong profits lifted the shares");
    private static final List<String> LABELS = List.of("sport", "sport", "sport", "money", "money", "money");
    private static final String PLAIN = "A late goal & a header";
    private static final String HTML = "<div class=\"bank shares\"><strong>A late goal &amp; a header</strong></div>";

    private static final ParagraphClassifier CLASSIFIER =
            Training.of(TEXTS, LABELS).recipe(FeatureRecipe.texts()).run().classifier();

    @Test
    void htmlGetsThePredictionOfItsVisibleText() {
        assertThat(CLASSIFIER.classifyText(HTML).probabilities())
                .isEqualTo(CLASSIFIER.classifyText(PLAIN).probabilities());
        assertThat(CLASSIFIER.classifyText(Article.of("", List.of(HTML))).probabilities())
                .isNotEqualTo(CLASSIFIER.classifyText(PLAIN).probabilities());
    }

    @Test
    void htmlGetsTheLabelsOfItsVisibleText() {
        MultiLabelClassifier classifier = Training.ofMultiLabel(
                        TEXTS, LABELS.stream().map(List::of).toList())
                .recipe(FeatureRecipe.texts())
                .run()
                .multiLabelClassifier();

        assertThat(classifier.predict(HTML)).isEqualTo(classifier.predict(PLAIN));
        assertThat(classifier.explain(HTML, "sport")).isEqualTo(classifier.explain(PLAIN, "sport"));
        assertThat(classifier.predict(Article.of("", List.of(HTML)))).isNotEqualTo(classifier.predict(PLAIN));
    }

    @Test
    void aPageIsCleanedByItsMarkupAndAFragmentByItsText() {
        String story = "The two governments agreed on Tuesday to resume their talks on the disputed border.";
        String page = "<html><body><nav><a href=/>Home</a></nav><article><p>" + story + "</p></article></body></html>";
        ArticleCleaner cleaner = ArticleCleaner.builtIn().anyTopic();

        assertThat(cleaner.clean(page).verdicts())
                .isEqualTo(cleaner.clean(ArticleIO.fromHtml(page)).verdicts());
        assertThat(cleaner.clean("<p>" + story + "</p>").text().strip()).isEqualTo(story);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " \n\u00A0", "<p><img src=a.png></p>"})
    void aBlankTextGetsNoLabel(String blank) {
        for (ParagraphClassifier classifier : List.of(CLASSIFIER, ParagraphClassifier.builtIn())) {
            Verdict verdict = classifier.classifyText(blank);

            assertThat(verdict.label()).isEmpty();
            assertThat(verdict.probabilities().toArray()).containsExactly(0, 0);
            assertThat(verdict.decision()).isEqualTo(Decision.KEEP);
        }
    }
}
