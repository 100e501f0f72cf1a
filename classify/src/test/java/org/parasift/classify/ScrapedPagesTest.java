package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/** Tests that the built-in model keeps a story and its topic in the text of a whole page. */
class ScrapedPagesTest {
    private static final List<String> STORY = List.of(
            "Peru and Ecuador reopened their border bridge on Monday, eleven days after soldiers had closed it in a dispute over smuggled fuel.",
            "The two foreign ministers met for six hours in Lima and agreed to send joint patrols to the crossing by the end of the month.",
            "Both armies will withdraw their armoured units from the frontier, and the ambassadors will return to their posts.",
            "The countries fought a brief war in 1995 and signed a peace treaty three years later, with Brazil as a guarantor.");
    private static final String MENU =
            "Skip to content Home Football Tennis Golf Celebrity Films Music Recipes Gardening"
                    + " Fashion Beauty Puzzles Weather Log in Subscribe";
    private static final String FOOTER =
            "Most read Five quick pasta dishes Goalkeeper leaves for Madrid The best hotels"
                    + " for a spring break Actress shares wedding photos About us Contact Privacy policy Terms of use"
                    + " © 2026 Example News. All rights reserved.";
    private static final String PROMPT = "Sign up for our free newsletter to get the latest news in your inbox.";

    private final ArticleCleaner cleaner = ArticleCleaner.builtIn();

    @Test
    void aPageOnOneLineKeepsItsStoryAndTopic() {
        CleanedArticle result = cleaner.clean(MENU + " " + String.join(" ", STORY) + " " + FOOTER);
        assertThat(result.isDroppedAsOffTopic()).isFalse();
        assertThat(result.text()).contains(STORY).doesNotContain("All rights reserved");
    }

    @Test
    void aStoryOnOneLineStaysWhenItsMenuHasManyLines() {
        String menu = (MENU + " " + MENU).replaceAll("(\\w+) ?", "* [$1](https://news.example/$1)\n");
        String story = String.join(" ", STORY);
        assertThat(cleaner.clean(menu + "\n" + story + " (Photo: Reuters)\n\n" + menu)
                        .text())
                .contains(story)
                .doesNotContain("Gardening");
    }

    @Test
    void fillerTextDoesNotProtectTheMenu() {
        String filler = "Lorem ipsum dolor sit amet, consectetur adipiscing elit, sed do eiusmod tempor incididunt ut"
                + " labore et dolore magna aliqua.\n";
        String page = "Home\nSport\nLog in\n" + String.join("\n", STORY) + "\n%sPrivacy policy\nContact us";
        assertThat(cleaner.clean(page.formatted(filler.repeat(3))).text())
                .isEqualTo(cleaner.clean(page.formatted("")).text());
    }

    @Test
    void aPageWithoutAClearStoryIsKeptForReview() {
        Topic topic = cleaner.clean(MENU + " " + FOOTER + " " + MENU).topic().orElseThrow();
        assertThat(topic.status()).isEqualTo(Topic.Status.REVIEW);
    }

    @Test
    void aClearStoryOnAnotherTopicIsStillDropped() {
        String sport = "The Rovers beat United 3-2 on Saturday after their striker scored twice in the second half of"
                + " the cup final. The coach said that the players deserved the trophy after a long and difficult season"
                + " in the league. The goalkeeper saved a penalty in the last minute and was named the best player of"
                + " the match.";
        assertThat(cleaner.clean(sport + " " + PROMPT).isDroppedAsOffTopic()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {"\",\"", "“,”", "','", "‘,’", "„,“", "«,»", "`« `,` »`", "‹,›", "‚,‘", "「,」"})
    void speechStaysInEveryStyleOfQuotationMark(String open, String close) {
        String speech = "The governor said: " + open + "Have you seen anything? Please get in touch with us." + close;
        for (String separator : List.of("\n", " ")) {
            String story = String.join(separator, STORY) + separator + speech;
            assertThat(StoredNetwork.cleaner()
                            .clean(story + separator + PROMPT)
                            .text()
                            .strip())
                    .isEqualTo(story);
        }
    }

    @Test
    void segmentsAreOrderedAndLieInsideTheirLines() {
        List<String> parts = List.of(
                STORY.get(0),
                STORY.get(1),
                MENU,
                PROMPT,
                "\n",
                "\n\n",
                "\r\n",
                " ",
                "\\n",
                "> ",
                "* ",
                "# ",
                "```",
                "---",
                "|",
                "|---|",
                "[",
                "]",
                "](/a)",
                "[1]",
                "[1]: /a",
                "![",
                "*",
                "**",
                "`",
                "'",
                "«",
                "»",
                "\\",
                "&amp;",
                "e\u0301");
        ParagraphClassifier classifier = ParagraphClassifier.builtIn().anyTopic();
        for (int seed = 0; seed < 1000; seed++) {
            Random random = new Random(seed);
            String text = random.ints(random.nextInt(30), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            Article article = ParagraphSplitter.split("", text);
            assertThat(classifier.classify(article)).map(Verdict::paragraph).isEqualTo(article.paragraphs());
            int end = 0;
            for (Verdict segment : classifier.delegate().score(article).segments()) {
                Paragraph span = segment.paragraph();
                Paragraph line = article.paragraphs().get(span.index());
                assertThat(span.start()).as("seed %d", seed).isBetween(Math.max(end, line.start()), span.end());
                assertThat(span.end()).as("seed %d", seed).isLessThanOrEqualTo(line.end());
                end = span.end();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[a](/b) ",
                "[a][1]\n",
                "Talks [resume][1]. ",
                "> Talks resume.\n",
                "| a | b |\n|---|---|\n",
                "Talks End ",
                "'Yes. "
            })
    @Timeout(60)
    @Tag("slow")
    void repetitiveInputDoesNotTakeQuadraticTime(String part) {
        Article article = ParagraphSplitter.split("", part.repeat(40_000) + "\n\n[1]: /b");
        assertThat(ParagraphClassifier.builtIn().delegate().score(article).segments())
                .isNotEmpty();
    }
}
