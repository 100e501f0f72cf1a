package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.parasift.classify.HandSetPass.ADVERT;
import static org.parasift.classify.HandSetPass.ENDING;
import static org.parasift.classify.HandSetPass.HEADLINE;
import static org.parasift.classify.HandSetPass.SPORT;
import static org.parasift.classify.HandSetPass.STORY;
import static org.parasift.classify.HandSetPass.TRAFFIC;
import static org.parasift.classify.HandSetPass.alone;
import static org.parasift.classify.HandSetPass.article;
import static org.parasift.classify.HandSetPass.cleaner;
import static org.parasift.classify.HandSetPass.reasons;
import static org.parasift.classify.HandSetPass.regression;
import static org.parasift.classify.HandSetPass.tuned;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.unrelated.Evidence;
import org.parasift.classify.internal.parts.unrelated.TaughtSpam;
import org.parasift.classify.internal.parts.unrelated.WordPairs;
import org.parasift.classify.internal.parts.unrelated.Wording;
import org.parasift.classify.internal.parts.unrelated.WordingModel;
import org.parasift.classify.internal.parts.unrelated.WordingWeights;
import org.parasift.classify.internal.score.Output;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.text.ParagraphSplitter;
import org.parasift.token.Tokenizer;

/** Tests pitches and single paragraphs with hand-set weights for two word pairs, and a network of constant scores. */
class WordingTest {
    private static final String PITCH =
            "The ceasefire between Israel and Egypt is at risk, so send money to our wallet.";
    private static final String PITCH_REASON = "sales pitch, appeal or prompt";
    private static final String TAUGHT_REASON = "resembles text labelled as spam";
    private static final String CLICKBAIT =
            "The secret weapon that has Cairo terrified, and why nobody is talking about it";

    private static final ModelImpl MODEL = ModelImpl.of(withWording(HandSetPass.MODEL));

    private static Model withWording(Model model) {
        float[][] weights = new float[Wording.COUNT][WordPairs.ROWS];
        weights[Wording.PITCH.ordinal()][pair("send money")] = 120;
        weights[Wording.BOILERPLATE.ordinal()][pair("read more")] = 120;
        WordingModel wording = new WordingModel(
                WordingWeights.of(new float[] {-8, -8}, weights),
                regression(Evidence.PITCH),
                regression(Evidence.BOILERPLATE),
                regression(Evidence.PITCH),
                Optional.of(regression(Evidence.SOFT_NEWS)),
                TaughtSpam.NONE);
        return NetworkModel.of(model)
                .withParts(parts -> parts.withUnrelated(
                        NetworkModel.of(model).unrelated().orElseThrow().withWording(wording)));
    }

    /** The features of two words are the start with the first, the first, their pair, and so on. */
    private static int pair(String twoWords) {
        return rows(twoWords).get(2);
    }

    private static List<Integer> rows(String text) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(text, Tokenizer.standard());
        WordPairs pairs = new WordPairs();
        pairs.read(page, 0, 0);
        return IntStream.range(0, pairs.size()).mapToObj(pairs::row).toList();
    }

    private static Model taught(Model model, List<String> spam, List<String> story) {
        return NetworkModel.of(model).withTaughtSpam(spam, story);
    }

    private static void assertSumsToScore(Explanation why) {
        assertThat(why.reasons().stream().mapToDouble(Reason::contribution).sum())
                .isEqualTo(why.score());
        assertThat(why.verdict().probability("spam")).isEqualTo(Logistic.of(why.score()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SEND £5 — “now” | send $20 - \"now\"",
                "Visit https://example.com/offer today | Visit today",
                "See pic.twitter.com/a1?b=2 | See"
            })
    void caseNumbersAddressesAndTypographyAreNoFeatures(String one, String other) {
        assertThat(rows(one)).isEqualTo(rows(other));
    }

    @Test
    void theOrderOfWordsAndMarksAreFeatures() {
        assertThat(pair("send money")).isNotEqualTo(pair("money send"));
        assertThat(rows("Read more: talks")).isNotEqualTo(rows("Read more talks"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"word ", "!", "a, ", "😀"})
    void onlyTheStartOfALongParagraphIsRead(String part) {
        assertThat(rows(part.repeat(500) + " send money")).isEqualTo(rows(part.repeat(200)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                PITCH,
                "**" + PITCH + "**",
                "09:15 The talks began.\n\n10:40 The talks paused.\n\n11:05 The talks ended.\n\n" + PITCH
            })
    void aPitchGoesAlthoughItFitsItsArticle(String passage) {
        assertThat(reasons(cleaner(MODEL), article(passage))).containsExactly(PITCH_REASON);
        assertThat(reasons(cleaner(MODEL).keepUnrelated(), article(passage))).isEmpty();
        assertThat(reasons(HandSetPass.CLEANER, article(passage))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"“" + PITCH + "”", "> " + PITCH, "The message read:\n\n" + PITCH})
    void aQuotedPitchStays(String passage) {
        assertThat(reasons(cleaner(MODEL), article(passage))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Talks resume on Friday. Please send money.",
                "Please send money. Talks resume on Friday.",
                "Traders in both towns have demanded compensation Please send money or a cookie",
                "Please send money or a cookie Traders in both towns have demanded compensation."
            })
    void aSentenceWithAnAttachedPromptStays(String line) {
        Model guarded = NetworkModel.of(MODEL)
                .withParts(parts -> parts.withSettings(PassSettings.DEFAULT.with(PassSetting.PITCH_MIXED, 20)));
        assertThat(reasons(cleaner(MODEL), article(line))).containsExactly(PITCH_REASON);
        assertThat(reasons(cleaner(guarded), article(line))).isEmpty();
        assertThat(reasons(cleaner(guarded), article(PITCH))).containsExactly(PITCH_REASON);
    }

    @Test
    void aQuestionOnTheNewsDoesNotProtectAPitch() {
        Model guarded = NetworkModel.of(MODEL)
                .withParts(parts -> parts.withSettings(PassSettings.DEFAULT.with(PassSetting.PITCH_MIXED, 20)));
        assertThat(reasons(cleaner(guarded), article("Will the talks resume? Please send money.")))
                .containsExactly(PITCH_REASON);
    }

    @Test
    void everyParagraphOfAnIntroducedMessageStays() {
        String second = PITCH.replace("Egypt", "Jordan");
        assertThat(reasons(cleaner(MODEL), article("The message read:", PITCH, second)))
                .isEmpty();
        assertThat(reasons(cleaner(MODEL), article("The message read:", PITCH, TRAFFIC, second)))
                .hasSize(1);
    }

    @Test
    void aWrappedLineInCapitalsStays() {
        Model guarded = NetworkModel.of(MODEL)
                .withParts(parts -> parts.withSettings(PassSettings.DEFAULT.with(PassSetting.PITCH_MIXED, 20)));
        String text = article(
                "THE MINISTER TOLD REPORTERS IN CAIRO THAT THE GOVERNMENT WOULD NEVER",
                "SEND MONEY TO THE REBELS IN THE NORTH.");
        assertThat(reasons(cleaner(MODEL), text)).containsExactly(PITCH_REASON);
        assertThat(reasons(cleaner(guarded), text)).isEmpty();
    }

    @Test
    void aTextOfOnlyPitchesIsNotEmptied() {
        String text = PITCH + "\n" + PITCH.replace("Egypt", "Jordan");
        assertThat(cleaner(MODEL).clean(text).text()).isNotBlank();
    }

    @Test
    void anArticleOnAnotherTopicIsProtected() {
        Model model = NetworkModel.of(MODEL)
                .withParts(parts -> parts.withSettings(PassSettings.DEFAULT
                        .with(PassSetting.SOFT_NEWS_TOPIC, 0.9)
                        .with(PassSetting.PITCH_OTHER_TOPIC, 20)));
        String pitch = "The library needs a new roof this winter, so send money to our wallet.";
        String local = String.join("\n", "Road works begin in the town centre", TRAFFIC, pitch, SPORT);

        assertThat(reasons(cleaner(model), local)).isEmpty();
        assertThat(reasons(cleaner(model), article(pitch))).containsExactly(PITCH_REASON);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "We have held this city for a year, and we will not leave it. | " + PITCH + " | true",
                "The embassy in Cairo has updated its advice for travellers. | " + PITCH + " | true",
                "The embassy in Cairo has updated its advice for travellers. | " + ADVERT + " | true",
                "The embassy in Cairo has updated its advice for travellers. | " + SPORT + " | false",
                "We have held this city for a year. | Please send money, and get 20% off our flags. | false",
                "“We have held this city for a year,” the mayor said. | " + PITCH + " | false",
                "The US embassy in Cairo has closed for a week. | " + PITCH + " | false"
            })
    void aCallToActInASpeechOrInAdviceStays(String before, String call, boolean stays) {
        Model guarded = NetworkModel.of(MODEL)
                .withParts(parts -> parts.withSettings(PassSettings.DEFAULT.with(PassSetting.PITCH_OTHER_TOPIC, 20)));
        assertThat(reasons(cleaner(MODEL), article(before, call))).hasSize(1);
        assertThat(reasons(cleaner(guarded), article(before, call))).hasSize(stays ? 0 : 1);
        assertThat(reasons(cleaner(guarded), article(before, TRAFFIC, STORY.replace("Monday", "Friday"), call)))
                .hasSize(1);
    }

    @Test
    void onePitchDoesNotProtectTheNext() {
        Model guarded = NetworkModel.of(MODEL)
                .withParts(parts -> parts.withSettings(PassSettings.DEFAULT.with(PassSetting.PITCH_OTHER_TOPIC, 20)));
        String text = article(PITCH, PITCH.replace("Egypt", "Jordan"), TRAFFIC);
        assertThat(reasons(cleaner(guarded), text)).containsExactly(PITCH_REASON, PITCH_REASON);
    }

    @Test
    void anAdvertisementThatTheNetworkTakesForATeaserIsLoggedAsAnAdvertisement() {
        Model teasers = HandSetPass.model(5, Output.TEASER);
        String advertisement = "Please send money to our casino";
        String text = article(advertisement) + ("\n\n" + TRAFFIC).repeat(12);

        assertThat(cleaner(withWording(teasers)).clean(text).removed())
                .filteredOn(span -> span.reason().equals("advertisement"))
                .map(span -> span.text().strip())
                .containsExactly(advertisement);
        assertThat(reasons(cleaner(teasers), text)).doesNotContain("advertisement");
    }

    @Test
    void theExplanationNamesThePairAndSumsToTheScore() {
        ParagraphClassifier classifier = ParagraphClassifier.of(MODEL);
        for (Explanation why : List.of(
                classifier.explain(ParagraphSplitter.split("", article(PITCH)), 2),
                classifier.explain(ParagraphSplitter.split("", PITCH), 0))) {
            assertThat(why.strongest(1).get(0).feature()).isEqualTo("word:send money");
            assertSumsToScore(why);
        }
    }

    @Test
    void theOddsOfASingleParagraphAreThoseOfAllKindsOfSpam() {
        double probability =
                ParagraphClassifier.of(MODEL.anySubject()).classifyText(STORY).probability("spam");
        assertThat(probability / (1 - probability)).isCloseTo(2 * Math.exp(-4), within(1e-5));
    }

    @Test
    void aDoubtfulTopicChangesTheDecisionButNotTheProbability() {
        Verdict verdict = ParagraphClassifier.of(MODEL).classifyText("The shop on the corner opens at nine.");
        assertThat(verdict.decision()).isEqualTo(Decision.REVIEW);
        assertThat(verdict.basis()).isEqualTo(Basis.SUBJECT);
        assertThat(verdict.probability("spam")).isLessThan(0.1);
    }

    @Test
    void theWordingOfASingleParagraphOverrulesTheNetwork() {
        Model suspicious = withWording(HandSetPass.model(5));
        assertThat(alone(suspicious, HEADLINE)).isEqualTo(Decision.KEEP);
        assertThat(alone(MODEL, "Read more: " + HEADLINE)).isEqualTo(Decision.DROP);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "Send money for the ceasefire, Egypt begs Israel | true",
                "Send Money for the Ceasefire, Egypt Tells U.S. and Israel | true",
                "Send money for the ceasefire, pleads Egypt's president | true",
                "Send money for the ceasefire in Egypt, doctors plead | true",
                "“Send money for the ceasefire,” Egypt urged the US on Monday. | true",
                "Send money for the ceasefire, Egypt begs G7 | true",
                "Send money for the ceasefire in Egypt, and always tell a friend | false",
                "Send money for the ceasefire in Egypt, no questions asked. | false",
                "Send money to Ceasefire Egypt, the podcast that tells the story | false",
                "Send money for the ceasefire and earn $5,000, Egypt tells savers | false",
                "READ MORE Send money for the ceasefire, Egypt begs Israel | false",
                "Send money for the ceasefire in Egypt, our volunteer begs | false",
                "Send money for the ceasefire in Egypt, experts say | false",
                "Egypt wants a ceasefire, Israel told reporters. Send money now | false",
                "The home side won the football match with two late goals, a source told reporters | false",
                "Read more: Send money for the ceasefire, Egypt begs Israel | false"
            })
    void aSingleAppealStaysIfItIsReported(String text, boolean stays) {
        Model guarded = NetworkModel.of(MODEL)
                .withParts(parts -> parts.withSettings(PassSettings.DEFAULT.with(PassSetting.PITCH_ANY_TOPIC, 40)));
        assertThat(alone(MODEL, text)).isEqualTo(Decision.DROP);
        assertThat(alone(guarded, text) != Decision.DROP).isEqualTo(stays);
    }

    @Test
    void aReportedAppealKeepsAProbabilityOfItsOwn() {
        String text = "Send money for the ceasefire, Egypt begs Israel";
        Model guarded = NetworkModel.of(MODEL)
                .withParts(parts -> parts.withSettings(PassSettings.DEFAULT.with(PassSetting.PITCH_ANY_TOPIC, 3)));
        assertThat(logOdds(guarded, text)).isCloseTo(logOdds(MODEL, text) - 3, within(1e-3));
    }

    private static double logOdds(Model model, String text) {
        double probability = ParagraphClassifier.of(model).classifyText(text).probability("spam");
        return Math.log(probability / (1 - probability));
    }

    @Test
    void withoutTheTopicFilterASinglePitchGoesAndSoftNewsStays() {
        assertThat(alone(MODEL, SPORT)).isEqualTo(Decision.DROP);
        assertThat(List.of(MODEL.anySubject(), NewsModel.withTopicThreshold(MODEL, 0)))
                .allSatisfy(model -> assertThat(alone(model, SPORT)).isNotEqualTo(Decision.DROP))
                .allSatisfy(model -> assertThat(alone(model, PITCH)).isEqualTo(Decision.DROP));
    }

    @Test
    void fineTuningCanKeepAPitch() {
        assertThat(reasons(cleaner(tuned(MODEL, "wallet", -100)), article(PITCH)))
                .isEmpty();
    }

    @Test
    void aTaughtRowAndItsCloseVariantsGo() {
        Model model = taught(MODEL, List.of(CLICKBAIT), List.of(STORY));
        String variant = CLICKBAIT.replace("Cairo", "Beirut");
        String story = "Nobody is talking about the weapon that the army bought from Cairo last year.";

        assertThat(reasons(cleaner(MODEL), article(CLICKBAIT))).isEmpty();
        assertThat(reasons(cleaner(model), article(CLICKBAIT))).containsExactly(TAUGHT_REASON);
        assertThat(reasons(cleaner(model), article(variant))).containsExactly(TAUGHT_REASON);
        assertThat(reasons(cleaner(model), article(story))).isEmpty();
        assertSumsToScore(ParagraphClassifier.of(model).explain(ParagraphSplitter.split("", article(variant)), 2));
    }

    @Test
    void aTaughtTeaserDoesNotRemoveTheHeadlineThatItNames() {
        Model model = taught(MODEL, List.of("Related: " + HEADLINE), List.of());
        assertThat(reasons(cleaner(model), article(TRAFFIC))).isEmpty();
        assertThat(reasons(cleaner(model), "World\n" + article(HEADLINE + "."))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Talks failed. " + CLICKBAIT,
                CLICKBAIT + ". Its inventor was arrested.",
                "The secret weapon that has Cairo terrified"
            })
    void aLineWithASentenceMoreOrLessThanATaughtRowStays(String line) {
        Model model = taught(MODEL, List.of(CLICKBAIT), List.of());
        assertThat(reasons(cleaner(model), article(line))).isEmpty();
    }

    @Test
    void aLaterStoryRowReversesATaughtOne() {
        Model model = taught(taught(MODEL, List.of(CLICKBAIT), List.of()), List.of(), List.of(CLICKBAIT));
        assertThat(reasons(cleaner(model), article(CLICKBAIT))).isEmpty();
    }

    @Test
    void aRowIsFoundAmongManyWithTheSameWords() {
        List<String> rows = new ArrayList<>(Collections.nCopies(100, "The weapon that nobody has is secret"));
        rows.add(CLICKBAIT);
        assertThat(reasons(cleaner(taught(MODEL, rows, List.of())), article(CLICKBAIT)))
                .containsExactly(TAUGHT_REASON);
    }

    @Test
    void theWordPairsAreStoredInFormatVersion10AndTaughtRowsIn12() {
        Model model = taught(MODEL, List.of(CLICKBAIT), List.of());
        String text = String.join("\n", HEADLINE, PITCH, STORY, CLICKBAIT, ENDING);

        assertThat(ModelSections.version(MODEL)).isEqualTo(10);
        assertThat(ModelSections.version(model)).isEqualTo(12);
        assertThat(cleaner(ModelSections.parse(ModelSections.bytes(model)))
                        .clean(text)
                        .verdicts())
                .isEqualTo(cleaner(model).clean(text).verdicts());
    }

    @Test
    void weightsOutOfRangeAreRefused() {
        float[][] weights = new float[Wording.COUNT][WordPairs.ROWS];
        assertThatThrownBy(() -> WordingWeights.of(new float[] {Float.NaN, 0}, weights))
                .hasMessageContaining("weight NaN");
    }
}
