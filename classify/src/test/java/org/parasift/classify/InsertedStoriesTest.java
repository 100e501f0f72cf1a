package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.text.ParagraphSplitter;

/** Tests the built-in model on a story into which a site has inserted the headline and a paragraph of another. */
class InsertedStoriesTest {
    private static final String TITLE = "Armenia and Azerbaijan resume border talks in Georgia";

    private static final String BEFORE = TITLE + """

            "The two governments have agreed to reopen the crossing next month", a spokesman for the foreign ministry said on Tuesday. Washington welcomed the decision.
            The border has been closed since soldiers exchanged fire there a year ago, and talks mediated by the United Nations had repeatedly stalled.
            Officials said that sanctions would stay in place until inspectors had confirmed the withdrawal of heavy weapons.
            Armenia wants monitors on the border, which Azerbaijan has so far refused.
            """;

    private static final String AFTER = """
            The foreign ministers of Armenia and Azerbaijan will meet again in Georgia in May.
            Russia said that it was ready to send its own mediators to the talks.
            """;

    private static final String HEADLINE = "Senate delays vote on the president's health bill";
    private static final String BODY = "Officials said that the vote would wait until next month."
            + " Three senators have so far refused to support the bill.";

    /** Shares no word with the rest of its story. */
    private static final String DETAIL =
            "Farmers in the nearby villages have been unable to reach their fields since the fighting.";

    private final ArticleCleaner cleaner = ArticleCleaner.builtIn();

    private static String article(String headline, String paragraph) {
        return BEFORE + headline + "\n" + paragraph + "\n" + AFTER;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Senate delays vote on the president's health bill    | Officials said that the vote would wait until next month. Three senators have so far refused to support the bill.
            North Korea tests another missile off its east coast | Washington condemned the test, and officials said that the missile had flown for twenty minutes.
            """)
    void aPoliticalStoryGoesWithItsHeadline(String headline, String body) {
        CleanedArticle cleaned = cleaner.clean(article(headline, body));

        assertThat(cleaned.text()).isEqualTo(BEFORE + AFTER);
        assertThat(cleaned.removed())
                .extracting(RemovedSpan::reason)
                .containsExactly("link to other stories", "fits poorly with the rest of the article");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                HEADLINE,
                "Venezuela opposition vows fresh protests despite deaths",
                "More news: Senate delays vote on health bill"
            })
    void theStoryThatResumesBelowATeaserStays(String teaser) {
        assertThat(cleaner.clean(article(teaser, DETAIL)).text()).isEqualTo(BEFORE + DETAIL + "\n" + AFTER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            READ MORE: Pope Francis calls for release of prisoners | The Pope said on Sunday that he was praying for the prisoners and their families.
            "## India signs $250m deal for rocket launchers"       | India will deliver the Pinaka launchers next year, its first export of the system.
            """)
    void aParagraphOnTheSubjectOfALinkOrAMarkdownHeadingStays(String line, String paragraph) {
        assertThat(cleaner.clean(article("\n" + line + "\n", paragraph + "\n")).text())
                .contains(paragraph);
    }

    @Test
    void aSubheadingStaysWithItsSection() {
        String text = article("Farmers count the cost of a lost harvest", DETAIL);

        assertThat(cleaner.clean(text).text()).isEqualTo(text);
    }

    @Test
    void aSectionStaysIfTheStoryHasOtherSubheadings() {
        String text = article(HEADLINE, BODY).replace("Armenia wants", "Dispute over monitors\nArmenia wants");

        assertThat(cleaner.clean(text).text()).contains("Dispute over monitors", BODY);
    }

    @Test
    void anItemOfARoundUpStays() {
        String text = article(HEADLINE, BODY).replace(TITLE, "News round-up: " + TITLE);

        assertThat(cleaner.clean(text).text()).contains(BODY);
    }

    @Test
    void keepUnrelatedLeavesTheBodyToTheNetwork() {
        assertThat(cleaner.keepUnrelated().clean(article(HEADLINE, BODY)).text())
                .isEqualTo(BEFORE + BODY + "\n" + AFTER);
    }

    @Test
    void theExplanationCreditsTheHeadline() {
        Explanation explanation =
                ParagraphClassifier.builtIn().explain(ParagraphSplitter.split("", article(HEADLINE, BODY)), 6);

        assertThat(explanation.reasons())
                .anyMatch(reason -> reason.feature().equals("unrelated:headline") && reason.contribution() > 0);
        assertThat(explanation.reasons().stream()
                        .mapToDouble(Reason::contribution)
                        .sum())
                .isCloseTo(explanation.score(), within(1e-9));
    }
}
