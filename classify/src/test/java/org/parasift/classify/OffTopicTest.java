package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NetworkParts;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.singletext.SingleTextModel;
import org.parasift.classify.internal.parts.unrelated.OffTopicModel;
import org.parasift.classify.internal.parts.unrelated.OffTopicWeights;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.text.ParagraphSplitter;

/** Tests the label for off-topic paragraphs, mostly with hand-set weights for two words and a network of constant scores. */
class OffTopicTest {
    private static final String EVERYDAY = "It was said that there would be pizza for them on that day.";
    private static final String OTHER_NEWS = "It was said that there would be traffic for them on that day.";
    private static final String NEUTRAL = "It was said that there would be more for them on that day.";

    private static final ModelImpl BEFORE = ModelImpl.of(HandSetPass.MODEL);
    private static final SubwordVectors VECTORS =
            NetworkModel.of(BEFORE).network().vectors();
    private static final ModelImpl MODEL = with(new OffTopicModel(weights("traffic", 60), weights("pizza", 600)));

    private static ModelImpl with(OffTopicModel part) {
        return NetworkModel.of(BEFORE)
                .withParts(parts -> parts.withUnrelated(
                        NetworkModel.of(BEFORE).unrelated().orElseThrow().withOffTopic(Optional.of(part))));
    }

    private static OffTopicWeights weights(String word, float weight) {
        float[] subwords = new float[VECTORS.weights().size()];
        subwords[HandSetPass.row(word, VECTORS)] = weight;
        return OffTopicWeights.of(-5, -0.1, subwords, new float[OffTopicWeights.PAIR_ROWS]);
    }

    private static Verdict alone(Model model, String text) {
        return ParagraphClassifier.of(model).classifyText(text);
    }

    private static List<Verdict> inArticle(Model model, String text) {
        return ParagraphClassifier.of(model).classify(ParagraphSplitter.split("", text));
    }

    @ParameterizedTest
    @ValueSource(strings = {EVERYDAY, OTHER_NEWS, "It was said that there would be\npizza for them on that day."})
    void anOffTopicParagraphIsSpamForReview(String text) {
        assertThat(inArticle(BEFORE, text)).map(Verdict::label).containsOnly("on-topic");
        assertThat(inArticle(MODEL, text)).allSatisfy(verdict -> {
            assertThat(verdict.label()).isEqualTo("spam");
            assertThat(verdict.probability()).isStrictlyBetween(0.5, 0.8);
            assertThat(verdict.decision()).isEqualTo(Decision.REVIEW);
            assertThat(verdict.basis()).isEqualTo(Basis.SUBJECT);
        });
    }

    @Test
    void aHigherScoreRanksHigher() {
        assertThat(alone(MODEL, EVERYDAY).probability("spam"))
                .isGreaterThan(alone(MODEL, OTHER_NEWS).probability("spam"));
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.01, 0.3, 0.5, 0.7, 1})
    void noDropThresholdRemovesMore(double threshold) {
        for (String text : List.of(EVERYDAY, OTHER_NEWS, NEUTRAL, HandSetPass.SPORT)) {
            assertThat(alone(MODEL.withDropThreshold(threshold), text).decision())
                    .isEqualTo(alone(BEFORE.withDropThreshold(threshold), text).decision());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                NEUTRAL,
                NEUTRAL + "\n\n" + EVERYDAY,
                "The foreign ministers of Israel and Egypt discussed a ceasefire and sanctions over pizza.",
                "The home side ate pizza after it won the football match on Saturday with two late goals.",
                "Man sagte, dass es an diesem Tag für sie alle eine Pizza geben würde, und das war auch so."
            })
    void otherTextsKeepTheirPredictions(String text) {
        assertThat(inArticle(MODEL, text)).isEqualTo(inArticle(BEFORE, text));
    }

    @Test
    void theLabelNeedsTheBuiltInTopicFilterAndThePass() {
        assertThat(ParagraphClassifier.of(MODEL)
                        .anyTopic()
                        .classifyText(EVERYDAY)
                        .label())
                .isEqualTo("on-topic");
        assertThat(List.of(
                        MODEL.anySubject(),
                        MODEL.keepUnrelated(),
                        NewsModel.withTopicThreshold(MODEL, 0),
                        NewsModel.of(MODEL).withTopic(NewsModel.topicOf(MODEL).orElseThrow())))
                .allSatisfy(model -> assertThat(alone(model, EVERYDAY).label()).isEqualTo("on-topic"));
        assertThat(alone(NewsModel.withTopicThreshold(MODEL, 1e-6), EVERYDAY).label())
                .isEqualTo("spam");
    }

    @Test
    void aTableOfSingleTextsReplacesTheScore() {
        NetworkParts parts = NetworkModel.of(MODEL).parts();
        assertThat(parts.hasOffTopic()).isTrue();
        assertThat(parts.plus(SingleTextModel.untrained(VECTORS.size(), 600)).hasOffTopic())
                .isFalse();
    }

    @Test
    void theExplanationNamesTheWordAndSumsToTheScore() {
        Explanation why = ParagraphClassifier.of(MODEL)
                .explain(ParagraphSplitter.split("", EVERYDAY))
                .get(0);
        assertThat(Collections.max(why.reasons(), Comparator.comparingDouble(Reason::contribution))
                        .feature())
                .isEqualTo("word:pizza");
        assertThat(why.reasons().stream().mapToDouble(Reason::contribution).sum())
                .isEqualTo(why.score());
        assertThat(why.verdict().probability("spam")).isEqualTo(Logistic.of(why.score()));
    }

    @Test
    void onlyAModelWithTheScoreNeedsFormat11() throws IOException {
        byte[] bytes = ModelSections.bytes(MODEL);
        assertThat(ByteBuffer.wrap(bytes).getInt(8)).isEqualTo(11);
        assertThat(ByteBuffer.wrap(ModelSections.bytes(BEFORE)).getInt(8)).isLessThan(11);
        assertThat(alone(ModelFile.read(new ByteArrayInputStream(bytes)), EVERYDAY))
                .isEqualTo(alone(MODEL, EVERYDAY));
    }

    @Test
    void weightsForAnotherVocabularyAreRefused() {
        OffTopicWeights few = OffTopicWeights.of(0, 0, new float[3], new float[OffTopicWeights.PAIR_ROWS]);
        assertThatThrownBy(() -> with(new OffTopicModel(few, few))).hasMessageContaining("the same vocabulary");
    }

    @ParameterizedTest
    @Tag("model")
    @ValueSource(
            strings = {
                "I like pizza.",
                "My cat knocked a glass off the table again.",
                "jkhsdf kjhwer iuyxcv mnbqwe",
                "The state supreme court will hear a challenge to the abortion law next month."
            })
    void theBuiltInModelLabelsWhatIsPlainlyNotGeopolitics(String text) {
        assertThat(ParagraphClassifier.builtIn().classifyText(text).label()).isEqualTo("spam");
    }

    @ParameterizedTest
    @Tag("model")
    @ValueSource(
            strings = {
                "Our policy has not changed.",
                "Sanctions don't work.",
                "He declined to elaborate.",
                "Explosions heard in Odesa"
            })
    void theBuiltInModelLeavesTheSentencesOfAStory(String text) {
        assertThat(ParagraphClassifier.builtIn().classifyText(text).label()).isEqualTo("on-topic");
    }
}
