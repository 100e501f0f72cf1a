package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The calls for lists and explanations agree with {@code classifyText}, for every kind of model. */
class SingleTextsTest {
    private static final List<String> TEXTS = List.of(
            "Share this article",
            "India and China agreed on Monday to withdraw their troops from the disputed border.",
            "The striker scored twice as the home side won the cup final in front of a record crowd on Saturday.",
            "Troops left the city.\nRead more\n\nSubscribe to our newsletter",
            "Les ministres des Affaires étrangères se sont réunis lundi à Genève pour parler du cessez-le-feu.",
            "Access denied. Please enable JavaScript and cookies to continue.",
            "[Home](/) [World](/world)",
            "---",
            "zzzqx",
            " \n",
            "",
            "Share this article");

    static Stream<Model> models() {
        Stream<Model> news = Stream.of(
                ParagraphClassifier.builtIn().model(),
                StoredNetwork.classifier().model(),
                StoredTrees.model());
        return Stream.concat(Models.ofAllKinds(), news);
    }

    @ParameterizedTest(name = "model {index}")
    @MethodSource("models")
    void aListGetsThePredictionsOfItsTextsInOrder(Model model) {
        ParagraphClassifier classifier = ParagraphClassifier.of(model);
        assertThat(classifier.classifyTexts(TEXTS))
                .isEqualTo(TEXTS.stream().map(classifier::classifyText).toList());
        assertThat(classifier.classifyTexts(List.of())).isEmpty();
    }

    @ParameterizedTest(name = "model {index}")
    @MethodSource("models")
    void anExplanationHasTheSamePredictionAndAddsUp(Model model) {
        ParagraphClassifier filtering = ParagraphClassifier.of(model);
        for (ParagraphClassifier classifier : List.of(filtering, filtering.anyTopic())) {
            for (String text : TEXTS) {
                Explanation why = classifier.explainText(text);
                assertThat(why.verdict()).as(text).isEqualTo(classifier.classifyText(text));
                assertThat(why.reasons().isEmpty()).as(text).isEqualTo(text.isBlank());
                assertThat(why.reasons().stream()
                                .mapToDouble(Reason::contribution)
                                .sum())
                        .as(text)
                        .isCloseTo(why.score(), within(1e-4));
            }
        }
    }

    @Test
    void htmlRequiresItsParser() {
        ParagraphClassifier classifier = ParagraphClassifier.of(Models.articles());
        String html = "<p>Troops <b>left</b> the city.</p>";
        assertThatIllegalArgumentException()
                .isThrownBy(() -> classifier.explainText(html))
                .withMessageContaining("parasift-io");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> classifier.classifyTexts(List.of(html)))
                .withMessageContaining("parasift-io");
    }

    @Test
    void aMissingTextIsNamedByItsIndex() {
        assertThatNullPointerException()
                .isThrownBy(() -> ParagraphClassifier.builtIn().classifyTexts(Arrays.asList("Talks resume", null)))
                .withMessage("texts has null at index 1");
    }
}
