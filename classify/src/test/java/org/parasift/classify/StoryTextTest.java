package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.legacy.columns.VoiceColumns;

/** Specifies what the built-in model keeps and drops after the end of a short story. */
@SuppressWarnings("deprecation") // builds tree models
class StoryTextTest {
    private static final String STORY = """
            Peru and Ecuador reopen their border after a dispute over smuggled fuel
            Peru and Ecuador have reopened the border bridge at Huaquillas, the foreign ministries of both countries said on Monday.
            Lima accuses its neighbour of ignoring gangs that carry cheap fuel across the river at night, which Quito denies.
            "Nobody here wants a new conflict between our armies," the Ecuadorian defence minister told reporters in Quito.
            The two countries fought a short war over the frontier in 1995 and signed a peace treaty three years later.
            """;

    private final ArticleCleaner cleaner = ArticleCleaner.builtIn();

    /** The boilerplate in the examples below, which may be removed from its line. */
    private static final Pattern ATTACHED = Pattern.compile(
            "Sign up [^.]*\\.|©.*|Listen .* min|Subscribe to our newsletter|Follow us on Twitter @\\w+");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Diplomats from Brazil will visit the border next week. Sign up for our free daily newsletter here.",
                "Diplomats from Brazil will visit the border next week. © 2030 Andes Daily. All rights reserved.",
                "Listen to this article 3 min Diplomats from Brazil will visit the border next week.",
                "Traders in both towns have demanded compensation for lost business Subscribe to our newsletter",
                "Follow us on Twitter @AndesDaily Ecuador denies the charge and wants an apology.",
                "Sign up for our Andes newsletter to get the latest stories in your inbox every morning. Chile welcomed the talks.",
                "Peru has not set a date.",
                "A similar plan failed last winter.",
                "14:20 GMT: The first lorries have crossed the bridge into Peru.",
                "| Crossing | Lorries |\n|---|---|\n| Huaquillas | 410 |\n| Macará | 85 |",
                "The bridge will stay open, according to\na statement\nfrom the\nPeruvian army\n."
            })
    void keepsStoryText(String end) {
        String text = STORY + end + "\nShare this article\n";
        assertThat(cleaner.wholeLines().clean(text).text()).isEqualTo(STORY + end + "\n");
        assertThat(cleaner.clean(text).text())
                .startsWith(STORY)
                .contains(ATTACHED.matcher(end).replaceAll("").strip());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Our reporting on Latin America is funded by readers. Please give what you can so that we can keep going.",
                "Rosa Quispe is our Andes correspondent. She lives in Lima and has written two books about the region.",
                "Andes Daily is an independent newsroom founded in 2009. We cover politics and trade across the region.",
                "2 Comments\ncondor55 says:\nI crossed that bridge last year and the guards just wanted my money.\nReply\n"
                        + "Jo says:\nWhy should we believe Quito this time? What a farce!\nReply"
            })
    void dropsBoilerplateWrittenAsProse(String end) {
        assertThat(cleaner.clean(STORY + end + "\n").text()).isEqualTo(STORY);
    }

    @Test
    void aLinkToTheCommentsDoesNotTurnTheStoryIntoComments() {
        String text = STORY.replaceFirst("\n", "\n14 comments\nShare\n");
        assertThat(cleaner.clean(text).text()).contains(STORY.lines().toList());
    }

    @Test
    void storedModelsWithoutVoiceColumnsKeepTheirPredictions() {
        String joined = "Follow us on Twitter @AndesDaily Ecuador denies the charge and wants an apology.";
        List<String> columns = StoredTrees.model().secondColumns();
        List<String> older = columns.subList(0, columns.indexOf(VoiceColumns.NAMES.get(0)));
        assertThat(byWordsAlone(columns).clean(STORY + joined).text()).contains(joined);
        assertThat(byWordsAlone(older).clean(STORY + joined).text()).doesNotContain(joined);
    }

    /** Replaces the second stage with one split on the spam text score. */
    private static ArticleCleaner byWordsAlone(List<String> columns) {
        Trees.Node split = new Trees.Node.Split(
                columns.indexOf("text:spam"), -1.5f, true, new Trees.Node.Leaf(-5, 1), new Trees.Node.Leaf(5, 1));
        Trees trees =
                Trees.builder(columns, new double[] {0, -9}).tree(0, split).build();
        Model model = StoredTrees.model().anySubject().withSecondTrees(trees);
        return ArticleCleaner.of(ParagraphClassifier.of(model));
    }

    @Test
    void dropsTheFieldsOfAPressDatabase() {
        String text = STORY.replaceFirst("\n", "\nSECTION: WORLD; Pg. 12\nLENGTH: 410 words\n");
        assertThat(cleaner.clean(text).text()).isEqualTo(STORY);
    }

    @Test
    void dropsTheCopiesOfARepeatedBlock() {
        String block = "Residents of the border towns have waited for days to buy petrol at the market.\n";
        assertThat(cleaner.clean(STORY + block.repeat(30)).text()).isIn(STORY, STORY + block);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "403 Forbidden",
                "We can't find that page\nThe link you followed may be out of date. Go to the front page or try a search.",
                "Hold on\nWe need to check that you are not a bot. Please turn on JavaScript and reload this page.",
                "Sorry, Andes Daily is not available in your country for legal reasons."
            })
    void errorPagesHaveTheirOwnOutcome(String page) {
        CleanedArticle cleaned = cleaner.anySubject().clean(page);
        assertThat(cleaned.text()).isEmpty();
        assertThat(cleaned.outcome()).isEqualTo(Outcome.ERROR_PAGE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Peru reopens border\nLorries crossed from Ecuador on Monday after eleven days.",
                "Serbia recalls envoy\nKosovo had closed two crossings in the north."
            })
    void keepsNewsBriefs(String brief) {
        assertThat(cleaner.anySubject().clean(brief).text()).isEqualTo(brief);
    }

    @Test
    void aRecordOfOneLineIsDroppedOnlyIfItIsClearlyBoilerplate() {
        String headline = "Peru and Ecuador pull back troops from disputed border river";
        assertThat(cleaner.clean(headline).text()).isEqualTo(headline);
        assertThat(cleaner.clean("Sign up for our newsletter").text()).isEmpty();
    }

    @Test
    void newsAboutBlockedSitesIsNoErrorPage() {
        String news =
                "Iran blocks foreign news sites\nReaders in Tehran saw \"Access denied\" on Monday after the government blocked"
                        + " foreign news sites in response to new American sanctions.\n";
        assertThat(cleaner.clean(news).text()).isEqualTo(news);
    }
}
