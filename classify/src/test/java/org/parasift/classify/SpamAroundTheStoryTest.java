package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.parts.settings.PassSettings;

/** Tests the built-in model on spam that hides a topic, follows a story, or has no article. */
@Tag("model")
class SpamAroundTheStoryTest {

    private static final Model MODEL = ParagraphClassifier.builtIn().model();
    private static final ArticleCleaner CLEANER = ArticleCleaner.builtIn();
    private static final ArticleCleaner WITHOUT_SETTINGS = ArticleCleaner.of(ParagraphClassifier.of(
            NetworkModel.of(MODEL).withParts(parts -> parts.withSettings(PassSettings.DEFAULT))));

    private static final String TARIFFS = """
        Cheese makers brace for new duties
        Ottawa will tax imported cheese, butter and wine from May, the trade minister said on Tuesday.
        Grocers expect prices to rise before the summer.
        """;

    private static final String SPAM = """
        Tired of scrubbing your oven? SparkleMate cleans it overnight. Order today and get a free brush.
        A handful of walnuts at breakfast can lower cholesterol and help you lose weight, doctors say.
        """;

    private static final String STORY = """
        Armenia and Azerbaijan agree to reopen their border
        Armenia and Azerbaijan agreed on Monday to reopen two border crossings after three days of talks in Brussels.
        The foreign ministers said that troops would withdraw from the border by June, and that observers would stay.
        Russia, which has a military base in Armenia, was not invited to the talks and has not commented on them.
        """;

    private static final String APPEAL = """
        We need your support. Please donate today to keep our journalism free.
        You cannot stay neutral any longer.
        Subscribe to our newsletter
        """;

    @Test
    void spamDoesNotHideTheTopicEvenIfItIsKept() {
        assertThat(WITHOUT_SETTINGS.clean(TARIFFS + SPAM).text()).isEmpty();
        assertThat(CLEANER.clean(TARIFFS + SPAM).text()).startsWith(TARIFFS.strip());
        assertThat(CLEANER.keepUnrelated().clean(TARIFFS + SPAM).text())
                .startsWith(TARIFFS.strip())
                .contains("walnuts");
    }

    @Test
    void aDoubtfulLineGoesWithTheBoilerplateAfterTheStory() {
        CleanedArticle cleaned = CLEANER.clean(STORY + APPEAL);
        Explanation why = ParagraphClassifier.builtIn().explain(cleaned.original(), 5);

        assertThat(WITHOUT_SETTINGS.clean(STORY + APPEAL).text()).contains("stay neutral");
        assertThat(cleaned.text().strip()).isEqualTo(STORY.strip());
        assertThat(cleaned.removed().get(1).reason()).isEqualTo("part of the boilerplate after the story");
        assertThat(why.strongest(1).get(0).feature()).isEqualTo("position:after-story");
        assertThat(why.verdict().probability("spam"))
                .isGreaterThan(MODEL.policy().drop());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        CLICK HERE TO GET OUR FREE NEWS APP | The two leaders will meet again next week. | Georgia has offered to host them.
        Sign up for our daily newsletter.   | The two leaders will meet again next week. | Georgia has offered to host them.
        CLICK HERE FOR MORE OPINION         | We have been here before.                  | This time, we must not look away.
        """)
    void theLastSentencesOfTheStoryAreNotPartOfThePromptBeforeThem(String prompt, String first, String second) {
        String footer = """
            Get our free newsletter on world affairs in your inbox every morning.
            By signing up you agree to our Terms of Use and Privacy Policy.
            Copyright 2027 Caucasus Courier. All rights reserved.
            """;
        String lines = STORY + String.join("\n", prompt, first, second, footer);

        for (String text : List.of(lines, lines.replace('\n', ' '))) {
            assertThat(CLEANER.clean(text).text()).contains(first, second).doesNotContain("Terms of Use");
        }
    }

    @Test
    void aStricterThresholdKeepsThatLineWithTheSameProbability() {
        Verdict strict =
                CLEANER.dropThreshold(0.95).clean(STORY + APPEAL).verdicts().get(5);

        assertThat(strict.decision()).isEqualTo(Decision.REVIEW);
        assertThat(strict.probability("spam"))
                .isEqualTo(CLEANER.clean(STORY + APPEAL).verdicts().get(5).probability("spam"));
    }

    @Test
    void theEndingIsLeftAloneIfStoryFollowsOrTooLittleComesFirst() {
        String resumed =
                STORY + APPEAL + "Turkey, which backs Azerbaijan, said that it would open its own border with Armenia.";
        String brief = STORY.substring(0, STORY.indexOf("The foreign")) + APPEAL;

        assertThat(List.of(resumed, brief))
                .allSatisfy(text -> assertThat(CLEANER.clean(text).text())
                        .isEqualTo(WITHOUT_SETTINGS.clean(text).text()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        DROP | Commandez dès maintenant votre matelas et profitez de la livraison gratuite.
        DROP | Подпишитесь на нашу рассылку, чтобы получать новости первыми.
        KEEP | Los ministros de Exteriores de Chile y Bolivia negociarán la reapertura de la frontera.
        KEEP | 两国外长周一在日内瓦举行会谈，同意从边境地区撤军。
        """)
    void aSingleParagraphIsClassifiedInASupportedLanguage(Decision expected, String text) {
        Verdict verdict = ParagraphClassifier.builtIn().classifyText(text);

        assertThat(verdict.decision()).isEqualTo(expected);
        assertThat(verdict.basis()).isEqualTo(Basis.LANGUAGE_NEUTRAL);
        assertThat(CLEANER.keepOtherLanguages().clean(text).outcome()).isEqualTo(Outcome.UNKNOWN_LANGUAGE);
    }
}
