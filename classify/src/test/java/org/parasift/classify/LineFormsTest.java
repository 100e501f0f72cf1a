package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.internal.text.lines.LineForm;
import org.parasift.classify.internal.text.lines.LineForms;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.internal.MarkdownText;

class LineFormsTest {
    private static final String PROSE =
            "The ministers signed the agreement on Friday after two weeks of talks about the bridge across the river.";

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            value = {
                "Read more: => RELATED",
                "\u200BRe\u00ADad more\u200E: => RELATED",
                "YOU MIGHT BE INTERESTED IN... => RELATED",
                "Latest: => ",
                "Read more in the report of the commission => POINTER",
                "Read more of his letter below: => INTRODUCTION",
                "Watch | How the war over the river began => POINTER",
                "Related: Bridge reopens after two years => POINTER",
                ">>> Why the bridge matters to farmers => POINTER",
                "More: I thought that we would lose the bridge. => ",
                "Ministry of Foreign Affairs via Reuters => CREDIT",
                "Credit: Jane Doe => CREDIT",
                "Photo illustration by Jane Doe. => CREDIT",
                "The minister in 2016 (Jane Doe/Reuters) => ",
                "Editor’s note: This report was updated to name the river. => NOTE",
                "This story was first published in March. => NOTE",
                "An earlier version of this article named another river. => NOTE",
                "Correction: The bridge is older. => NOTE",
                "This report said that 3,000 people fled across the river. => ",
                "Correction officers guard the bridge. => ",
                "Sources: Ministers agree on a bridge => ",
                "Source: Ministry of Transport => CREDIT",
                "This story begins in a village by the river. => ",
                "— Jane Doe (@janedoe) December 20, 2023 => POST",
                "The bridge is closed again. — Jane Doe (@janedoe) May 6, 2019 => POST",
                "He was fumbling with the lock. pic.twitter.com/E6HvF8Y4BX => POST",
                "1. Repairing the bridge => NUMBERED",
                "1.5 million people live there => ",
                "Here is how the minister put it: => INTRODUCTION",
                "WATER EVERYWHERE => SUBHEADING",
                "BRIDGE REOPENS AFTER TWO YEARS OF REPAIRS => ",
                "Families cross the river near the old bridge. Photograph: Jane Doe/AP => CAPTION",
                "The bridge was closed in May => "
            })
    void linesHaveForms(String line, LineForm expected) {
        assertThat(formsOf(PROSE, line, PROSE)).isEqualTo(expected == null ? Map.of() : Map.of(1, expected));
    }

    @Test
    void anEmptyTextHasNone() {
        Article blank = new Article("a", "", List.of(new Paragraph(0, 0, 0, 0)));
        assertThat(LineForms.of(blank, blank)).isEmpty();
    }

    @Test
    void aHeadlineIsNoPointer() {
        assertThat(formsOf("Opinion: Why the bridge matters to farmers", PROSE)).isEmpty();
    }

    @Test
    void authorsAreIntroducedAtTheEnd() {
        String author = "Zoë Doe is a reporter who covers rivers and bridges.";
        List<String> lines = new ArrayList<>(List.of(PROSE, author, PROSE, PROSE, author));
        assertThat(formsOf(lines.toArray(String[]::new))).isEqualTo(Map.of(4, LineForm.AUTHOR));
        lines.set(4, "Jane Doe is the final authority on rivers and bridges.");
        assertThat(formsOf(lines.toArray(String[]::new))).isEmpty();
    }

    @Test
    void headlinesBelowAHeadingOfLinksBelongToIt() {
        assertThat(formsOf(PROSE, "Read more:", "Bridge reopens", "1. A second bridge", "It did not reopen.", "Again"))
                .isEqualTo(Map.of(1, LineForm.RELATED, 2, LineForm.BELOW_RELATED, 3, LineForm.BELOW_RELATED));
    }

    @Test
    void linksOfMarkdownCanStretchOverLines() {
        assertThat(formsOf("# The bridge", "[", "A lower court did not buy it.", "](https://example.org/court)", PROSE))
                .isEqualTo(Map.of(0, LineForm.HEADLINE, 1, LineForm.LINKS, 2, LineForm.LINKS, 3, LineForm.LINKS));
        assertThat(formsOf(PROSE, "[", "A lower court did not buy it.", "](https://example.org/court)"))
                .isEqualTo(Map.of(1, LineForm.LINKS, 2, LineForm.LINKS, 3, LineForm.LINKS));
        assertThat(formsOf(PROSE, "They wrote [sic", "A lower court did not buy it", PROSE))
                .isEmpty();
    }

    @Test
    void fieldsOfPressDatabasesNeedAnExport() {
        assertThat(formsOf("Section: World", PROSE, "LENGTH: 1,264 words", PROSE, "Subject: to change."))
                .isEqualTo(Map.of(0, LineForm.FIELD, 2, LineForm.FIELD, 4, LineForm.FIELD));
        assertThat(formsOf("Subject: to change.", PROSE)).isEmpty();
    }

    @Test
    void datesNeedATimeline() {
        String[] timeline = {"24 May 2022", PROSE, "Monday, June 3", PROSE, "July 2023:", PROSE, "May be"};
        assertThat(formsOf(timeline)).isEqualTo(Map.of(0, LineForm.DATE, 2, LineForm.DATE, 4, LineForm.DATE));
        assertThat(formsOf("24 May 2022", PROSE, "Monday, June 3", PROSE)).isEmpty();
        String[] links = {"[24 May 2022](/a)", PROSE, "[Monday, June 3](/b)", PROSE, "[July 2023](/c)", PROSE, "May be"
        };
        assertThat(formsOf(links)).isEqualTo(Map.of(0, LineForm.LINKS, 2, LineForm.LINKS, 4, LineForm.LINKS));
    }

    private static Map<Integer, LineForm> formsOf(String... lines) {
        Article article = Article.of("a", List.of(lines));
        return LineForms.of(article, MarkdownText.plain(article));
    }
}
