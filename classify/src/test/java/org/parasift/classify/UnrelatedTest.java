package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.parasift.classify.HandSetPass.ADVERT;
import static org.parasift.classify.HandSetPass.CLEANER;
import static org.parasift.classify.HandSetPass.HEADLINE;
import static org.parasift.classify.HandSetPass.MODEL;
import static org.parasift.classify.HandSetPass.NOTICE;
import static org.parasift.classify.HandSetPass.SPORT;
import static org.parasift.classify.HandSetPass.STORY;
import static org.parasift.classify.HandSetPass.TRAFFIC;
import static org.parasift.classify.HandSetPass.alone;
import static org.parasift.classify.HandSetPass.article;
import static org.parasift.classify.HandSetPass.cleaner;
import static org.parasift.classify.HandSetPass.model;
import static org.parasift.classify.HandSetPass.reasons;
import static org.parasift.classify.HandSetPass.regression;
import static org.parasift.classify.HandSetPass.tuned;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.classifier.FineTuningInputs;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.unrelated.Evidence;
import org.parasift.classify.internal.parts.unrelated.UnrelatedTuning;
import org.parasift.classify.internal.score.Output;
import org.parasift.text.ParagraphSplitter;

/** Tests the pass for unrelated paragraphs with hand-set weights for four words, beside a network of constant scores. */
class UnrelatedTest {
    @Test
    void eachKindIsRemovedWithItsReasonUnlessThePassIsOff() {
        assertThat(reasons(CLEANER, article(SPORT, ADVERT))).containsExactly("unrelated to the topic", "advertisement");
        assertThat(reasons(CLEANER.keepUnrelated(), article(SPORT, ADVERT))).isEmpty();
    }

    @Test
    void theDropThresholdMovesTheLine() {
        double probability = CLEANER.clean(article(SPORT)).verdicts().get(2).probability("spam");
        Verdict kept = CLEANER.dropThreshold(Math.nextUp(probability))
                .clean(article(SPORT))
                .verdicts()
                .get(2);
        assertThat(kept.decision()).isEqualTo(Decision.REVIEW);
        assertThat(kept.probability("spam")).isEqualTo(probability);
    }

    @ParameterizedTest
    @ValueSource(strings = {SPORT, "“" + SPORT + "”"})
    void theExplanationNamesTheWordAndSumsToTheScore(String paragraph) {
        Explanation why = ParagraphClassifier.of(MODEL).explain(ParagraphSplitter.split("", article(paragraph)), 2);
        assertThat(why.strongest(1).get(0).feature()).isEqualTo("word:football");
        assertThat(why.reasons().stream().mapToDouble(Reason::contribution).sum())
                .isEqualTo(why.score());
        assertThat(why.verdict().probability("spam")).isEqualTo(Logistic.of(why.score()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "“" + ADVERT + "”",
                "> " + ADVERT,
                "A: " + ADVERT,
                "What would you tell a soldier who needs money?\n\n" + ADVERT,
                "The message to the soldiers read:\n\n" + ADVERT,
                "He added: “" + SPORT + "”",
                "Sport\n\nThe weekend was a busy one.\n\n" + SPORT,
                "14 Sep 2026 13.05 BST\n\n1310 GMT: They met.\n\nMonday 14 September 2026 13:15 They left.\n\n" + SPORT,
                "“I watched it on television.\n\n" + SPORT + "”",
                "## " + SPORT,
                "- " + SPORT,
                "Sport\n\n" + SPORT,
                "And finally, " + SPORT,
                "Did you watch the football match with the minister?",
                "09:15 The talks began.\n\n10:40 The talks paused.\n\n11:05 The talks ended.\n\n" + SPORT
            })
    void quotationsHeadingsAndEntriesAreKeptForReview(String passage) {
        List<Verdict> verdicts = CLEANER.clean(article(passage)).verdicts();
        Verdict last = verdicts.get(verdicts.size() - 2);
        assertThat(last.decision()).isEqualTo(Decision.REVIEW);
        assertThat(last.probability("spam")).isBetween(0.4, 0.5);
    }

    @Test
    void aRoundUpLosesOnlyItsAdvertisement() {
        assertThat(reasons(CLEANER, "Morning briefing: " + article(SPORT, ADVERT)))
                .containsExactly("advertisement");
    }

    @Test
    void aStoryOnFootballLosesOnlyItsAdvertisement() {
        String text = String.join("\n", SPORT, SPORT.replace("home", "away"), ADVERT, SPORT.replace("won", "lost"));
        assertThat(reasons(CLEANER, text)).containsExactly("advertisement");
    }

    @Test
    void aHeadlineOnFootballAllowsFootballInAPoliticalStory() {
        String text = article(SPORT, ADVERT).replace(HEADLINE, "Ministers argue over the future of football");
        assertThat(reasons(CLEANER, text)).containsExactly("advertisement");
    }

    @Test
    void aSingleParagraphUnderReviewForItsTopicIsNotCalledCertain() {
        Verdict verdict = ParagraphClassifier.of(MODEL).classifyText("The shop on the corner opens at nine.");
        assertThat(verdict.decision()).isEqualTo(Decision.REVIEW);
        assertThat(verdict.probability("spam")).isBetween(0.2, 0.5);
    }

    @Test
    void everyWindowOfALongArticleIsChecked() {
        String[] lines = IntStream.range(0, 1000)
                .mapToObj(i -> (i % 300 == 0 ? SPORT : STORY) + " It was day " + i + ".")
                .toArray(String[]::new);
        assertThat(CLEANER.clean(article(lines)).removed())
                .extracting(span -> span.verdict().paragraph().index())
                .containsExactly(2, 302, 602, 902);
    }

    @Test
    void onlyTheListedLanguagesAreChecked() {
        String french = """
                Les ministres des affaires étrangères se sont réunis mardi à Genève pour relancer les négociations.
                Rejoignez le meilleur casino de la toile et nous doublerons votre premier dépôt.
                Aucun accord ne devrait être signé avant la semaine prochaine, selon plusieurs diplomates.""";
        String german = """
                Die Außenminister beider Länder haben sich in Genf getroffen, um über die Grenze zu sprechen.
                Kommen Sie in das beste Casino im Netz, und wir verdoppeln Ihre erste Einzahlung.
                Eine Einigung werde nicht vor der kommenden Woche erwartet, sagten mehrere Diplomaten.""";
        assertThat(reasons(CLEANER, french)).containsExactly("advertisement");
        assertThat(reasons(CLEANER.keepOtherLanguages(), french)).isEmpty();
        assertThat(reasons(CLEANER, german)).isEmpty();
    }

    @Test
    void aSingleParagraphIsSortedOnlyUnderTheTopicThatThePassKnows() {
        assertThat(alone(MODEL, SPORT)).isEqualTo(Decision.DROP);
        assertThat(alone(MODEL, STORY)).isEqualTo(Decision.KEEP);
        assertThat(List.of(
                        MODEL.anySubject(),
                        NewsModel.withTopicThreshold(MODEL, 0),
                        NewsModel.of(MODEL).withTopic(NewsModel.topicOf(MODEL).orElseThrow())))
                .allSatisfy(model -> assertThat(alone(model, SPORT)).isNotEqualTo(Decision.DROP))
                .allSatisfy(model -> assertThat(alone(model, NOTICE)).isEqualTo(Decision.DROP));
    }

    @Test
    void aHeadlineThatOnlyTheNetworkRejectsGetsTheLabelOfItsDecision() {
        Model suspicious = model(5).anySubject();
        Verdict verdict = ParagraphClassifier.of(suspicious).classifyText(HEADLINE);
        assertThat(verdict.label()).isEqualTo("on-topic");
        assertThat(verdict.decision()).isEqualTo(Decision.KEEP);
        assertThat(alone(suspicious, "Sign up for our newsletter")).isEqualTo(Decision.DROP);
    }

    @Test
    void fineTuningStillReceivesTheScoresOfTheNetwork() {
        List<Double> scores = new ArrayList<>();
        FineTuningInputs.extract(
                ArticleClassifier.of(MODEL).score(ParagraphSplitter.split("", article(ADVERT))),
                (line, score, features, sparse) -> scores.add(score));
        assertThat(scores).containsExactly(-5.0, -5.0, -5.0, -5.0);
    }

    @Test
    void fineTuningRemovesANewKindOfSpamAndKeepsADigression() {
        ArticleCleaner tuned = cleaner(tuned(tuned(MODEL, "traffic", 100), "football", -100));
        assertThat(reasons(CLEANER, article(TRAFFIC, SPORT))).containsExactly("unrelated to the topic");
        assertThat(reasons(tuned, article(TRAFFIC, SPORT))).containsExactly("resembles text labelled as spam");
        assertThat(reasons(tuned.keepUnrelated(), article(TRAFFIC, SPORT))).isEmpty();
    }

    @Test
    void aStoryOnTheTopicOfLabelledSpamKeepsItsParagraphs() {
        String text = String.join(
                "\n", TRAFFIC, TRAFFIC.replace("Friday", "Monday"), STORY, TRAFFIC.replace("Friday", "Sunday"));
        assertThat(reasons(cleaner(tuned(MODEL, "traffic", 100)), text + "\n" + TRAFFIC.replace("Friday", "Tuesday")))
                .isEmpty();
    }

    @Test
    void aQuotationGoesOnlyIfItCloselyResemblesLabelledSpam() {
        String text = article("“" + SPORT + "”");
        Model slightly = tuned(MODEL, "football", 15);
        double change = explain(slightly, article(SPORT)).score()
                - explain(MODEL, article(SPORT)).score();
        assertThat(change).as("enough to drop it from even odds").isBetween(1.6, 4.3);
        assertThat(reasons(cleaner(slightly), text)).isEmpty();
        assertThat(reasons(cleaner(tuned(MODEL, "football", 100)), text)).hasSize(1);
    }

    private static Explanation explain(Model model, String text) {
        return ParagraphClassifier.of(model).explain(ParagraphSplitter.split("", text), 2);
    }

    @Test
    void theExplanationIncludesTheFineTunedWords() {
        Explanation why = explain(tuned(MODEL, "traffic", 100), article(TRAFFIC));
        assertThat(why.strongest(1).get(0).feature()).isEqualTo("word:traffic");
        assertThat(why.reasons().stream().mapToDouble(Reason::contribution).sum())
                .isEqualTo(why.score());
    }

    @Test
    void fineTuningIsStoredAndSurvivesOtherChanges() {
        Model tuned = NewsModel.withTopicThreshold(tuned(tuned(MODEL, "traffic", 60), "traffic", 40), 0);
        assertThat(explain(ModelSections.parse(ModelSections.bytes(tuned)), article(TRAFFIC))
                        .score())
                .isEqualTo(
                        explain(tuned(MODEL, "traffic", 100), article(TRAFFIC)).score());
    }

    @Test
    void fineTuningForAnotherVocabularyOrOutOfRangeIsRefused() {
        int size = NetworkModel.of(MODEL).network().vectors().size();
        assertThat(List.of(
                        new UnrelatedTuning(new TreeMap<>(Map.of(-1, 1f)), new float[size]),
                        new UnrelatedTuning(new TreeMap<>(), new float[size + 1])))
                .allSatisfy(tuning -> assertThatThrownBy(
                                () -> NetworkModel.of(MODEL).withParts(parts -> parts.plus(tuning)))
                        .hasMessageContaining("same vocabulary"));
        assertThatThrownBy(() -> tuned(MODEL, "traffic", Float.NaN)).hasMessageContaining("weight NaN");
    }

    @Test
    void onlyAModelWithThePassNeedsFormatVersion8() {
        ArticleCleaner stored = ArticleCleaner.of(
                        ParagraphClassifier.of(ModelSections.parse(ModelSections.bytes(MODEL))))
                .anyTopic();
        assertThat(stored.clean(article(SPORT, ADVERT)).verdicts())
                .isEqualTo(CLEANER.clean(article(SPORT, ADVERT)).verdicts());
        assertThat(ModelSections.version(MODEL)).isEqualTo(8);
        assertThat(ModelSections.version(MODEL.keepUnrelated())).isEqualTo(7);
    }

    @Test
    void weightsForAnotherVocabularyOrOutOfRangeAreRefused() {
        Model small = NetworkTest.constant(0, Output.PROMO, Network.Offsets.NONE);
        assertThatThrownBy(() -> NetworkModel.of(small)
                        .withParts(parts -> parts.withUnrelated(
                                NetworkModel.of(MODEL).unrelated().orElseThrow())))
                .hasMessageContaining("same vocabulary");
        assertThatThrownBy(() -> regression(Evidence.FIRST).plus(Double.NaN)).hasMessageContaining("weight NaN");
    }
}
