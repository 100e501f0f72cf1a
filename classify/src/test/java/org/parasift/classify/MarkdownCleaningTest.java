package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the built-in model on the Markdown that scrapers write. */
class MarkdownCleaningTest {
    private static final int CASE_FACTOR = Integer.getInteger("parasift.caseFactor", 1);

    private static final String LEAD = """
            # Peru and Ecuador reopen border bridge

            Peru and Ecuador reopened their border bridge on Monday, eleven days after soldiers had closed it in a dispute over smuggled fuel.

            The two foreign ministers met for six hours in Lima and agreed to send joint patrols to the crossing by the end of the month.

            """;
    private static final String END =
            "The countries fought a brief war in 1995 and signed a peace treaty three years later, with Brazil as a guarantor.";
    private static final String PROMPT = "Sign up for our free newsletter to get the latest news in your inbox.";

    private static final List<String> STORY_BLOCKS = List.of(
            "The ministry wrote:\n\n> Please stay away from the bridge, and call us if you see anything.\n>\n> We will reopen it when it is safe.",
            "The ministry published the notice of the customs office:\n\n```\nBRIDGE CLOSED\n\nSubscribe to alerts\n```",
            "Crossing | State\n---|---\nHuaquillas | open\nMacará | closed",
            "The agreement was signed by these four governments:\n\n- [Peru](/peru)\n- [Ecuador](/ecuador)\n- [Brazil](/brazil)\n- Chile",
            "## [The dispute over fuel](#the-dispute-over-fuel)",
            "Traders said that [the closure of\nthe bridge](https://news.example/2026/closure) had cost them a month of income.",
            "Lima had [warned Quito][1] twice since January that it would close the crossing.\n\n[1]: https://news.example/warning");

    private static final List<String> BOILERPLATE_BLOCKS = List.of(
            "[![A beach](https://news.example/beach.jpg)\\\\\n\\\\\n**Ten beaches for the summer**\\\\\n\\\\\nOur writers pick their favourites.](https://news.example/beaches)",
            "* [Five dinners for busy weeknights][7]\n* [Striker signs a new contract][8]\n\n[7]: https://news.example/dinners\n[8]: https://news.example/striker",
            "![](https://news.example/pixel.gif)",
            "[Home](/) | [World](/world) | [Sport](/sport)");

    private final ArticleCleaner cleaner = ArticleCleaner.builtIn().anyTopic();

    private String clean(String text) {
        return cleaner.clean(text).text().strip();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
    void keepsABlockOfTheStoryWhole(int block) {
        String story = LEAD + STORY_BLOCKS.get(block) + "\n\n" + END;
        assertThat(clean(story + "\n\n" + PROMPT)).isEqualTo(story);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void removesABlockOfBoilerplateWhole(int block) {
        assertThat(clean(LEAD + END + "\n\n" + BOILERPLATE_BLOCKS.get(block))).isEqualTo(LEAD + END);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n\n", "\\\\\n\\\\\n"})
    void removesATeaserCardWhoseSummaryReadsLikeTheStory(String lineBreak) {
        String card = String.join(
                lineBreak,
                "[![A bridge](https://news.example/bridge.jpg)",
                "**Ecuador closes border bridge**",
                "Soldiers closed the crossing to Peru on Thursday in a dispute over fuel.](https://news.example/closed)");
        CleanedArticle cleaned = cleaner.clean(LEAD + card + "\n\n" + END);
        assertThat(cleaned.text()).isEqualTo(LEAD + END);
        assertThat(cleaned.removed()).extracting(RemovedSpan::reason).containsOnly("teaser card");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[![Bridge](/b.jpg)\nSoldiers guard the border bridge on Monday, hours\nbefore it reopened.](/story)",
                "[![Bridge](/b.jpg)\n\nSoldiers guard the bridge.\n\nIt reopened on Monday.](/large.JPG?w=900)"
            })
    void aLinkedCaptionIsNoCard(String figure) {
        assertThat(cleaner.clean(LEAD + figure + "\n\n" + END).removed())
                .extracting(RemovedSpan::reason)
                .doesNotContain("teaser card");
    }

    @Test
    void aLinkWithoutAPictureIsNoCard() {
        String link = "[Peru reopens the bridge.\n\nEcuador agrees.\n\nThe ministers will meet again.](/talks)";
        assertThat(cleaner.clean(LEAD + link + "\n\n" + END).removed())
                .extracting(RemovedSpan::reason)
                .doesNotContain("teaser card");
    }

    @Test
    void aLinkAroundTheWholeStoryIsNoCard() {
        assertThat(cleaner.clean("[![Bridge](/b.jpg)\n\n" + LEAD + END + "](/story)")
                        .removed())
                .extracting(RemovedSpan::reason)
                .doesNotContain("teaser card");
    }

    @Test
    void keepsAWrappedLinkThatHasNoPicture() {
        String story = LEAD
                + "[Peru said on Monday that the bridge\nto Ecuador would stay open while\nthe ministers talk](/talks), "
                + "and Ecuador agreed.\n\n" + END;
        assertThat(clean(story)).isEqualTo(story);
    }

    @Test
    void keepsTheDefinitionOfALinkInAnIntroducedList() {
        String story = LEAD + "The agreement was signed by these governments:\n\n- [Peru][1]\n- Chile\n\n" + END;
        String definition = "\n\n[1]: https://news.example/peru";
        assertThat(clean(story + "\n\n" + PROMPT + definition)).isEqualTo(story + definition);
    }

    @Test
    void aDropPhraseInAListSparesItsIntroduction() {
        String page = LEAD + STORY_BLOCKS.get(3) + "\n\n" + END;
        assertThat(cleaner.drop("Ecuador ecuador").clean(page).text())
                .isEqualTo(page.replace("- [Ecuador](/ecuador)\n", ""));
    }

    @Test
    void keepsTheLinkedItemsOfANumberedList() {
        String story = LEAD + END
                + "\n\n1. [Peru](/peru)\n2. Ecuador, after a vote in its parliament\n3. [Brazil](/brazil)\n\n"
                + END.replace("1995", "1941");
        assertThat(clean(story)).contains("1. [Peru](/peru)", "3. [Brazil](/brazil)");
    }

    @Test
    void aListItemKeepsItsMarker() {
        String items = "1. %s" + END + "\n2. Both armies will withdraw their armoured units from the frontier.";
        assertThat(StoredNetwork.cleaner()
                        .anyTopic()
                        .clean(LEAD + items.formatted("ADVERTISEMENT "))
                        .text())
                .isEqualTo(LEAD + items.formatted(""));
    }

    @Test
    void aPageOnOneLineIsDividedEvenIfItStartsLikeAHeading() {
        String story = LEAD.replace("\n\n", " ") + END;
        assertThat(clean(story + " " + PROMPT)).endsWith(END);
    }

    @Test
    void keepsFrontMatter() {
        String story =
                "---\ntitle: Bridge reopens\nauthor: Ana Ruiz\nurl: https://news.example/bridge\n---\n\n" + LEAD + END;
        assertThat(clean(story + "\n\n" + PROMPT)).isEqualTo(story);
    }

    @Test
    void removesTheFieldsThatJinaReaderAdds() {
        String header = """
                Title: Peru and Ecuador reopen border bridge

                URL Source: https://news.example/bridge

                Published Time: 2026-03-02T09:00:00Z

                Markdown Content:
                """;
        assertThat(clean(header + LEAD + END))
                .contains("Peru and Ecuador reopen border bridge", END)
                .doesNotContain("URL Source", "Published Time", "Markdown Content");
    }

    @Test
    void removesAnEmphasizedPromptWithItsSyntax() {
        assertThat(clean(LEAD + END + " **" + PROMPT + "**")).isEqualTo(LEAD + END);
    }

    @Test
    void emphasisAroundAWholeLineIsStillClosed() {
        assertThat(clean(LEAD + "*" + END + " " + PROMPT + "*")).isEqualTo(LEAD + "*" + END + "*");
    }

    @Test
    void linkTargetsDoNotDecideTheLanguage() {
        String german =
                "Die Regierung hat die Brücke an der Grenze am Montag nach elf Tagen wieder für den Verkehr geöffnet.\n\n";
        String picture =
                "[![](https://news.example/images/the-best-pictures-of-the-week.jpg)](https://news.example/the-gallery)\n\n";
        assertThat(cleaner.clean(german + picture.repeat(12)).language()).contains("de");
    }

    @Test
    void consecutiveLinesOfPlainTextAreSeparateParagraphs() {
        String story = (LEAD + END).replace("\n\n", "\n");
        assertThat(clean(story + "\n" + PROMPT)).isEqualTo(story);
    }

    @Test
    void whatRemainsIsWellFormed() {
        Parser parser =
                Parser.builder().extensions(List.of(TablesExtension.create())).build();
        for (int seed = 0; seed < 30 * CASE_FACTOR; seed++) {
            Random random = new Random(seed);
            String page = random.ints(2 + random.nextInt(8), 0, 3)
                    .mapToObj(kind -> List.of(STORY_BLOCKS, BOILERPLATE_BLOCKS, List.of(END, PROMPT))
                            .get(kind))
                    .map(blocks -> blocks.get(random.nextInt(blocks.size())))
                    .collect(Collectors.joining("\n\n", LEAD, "\n"));
            // A low threshold removes parts of the story too.
            String cleaned = cleaner.dropThreshold(random.nextBoolean() ? 0.05 : 0.5)
                    .clean(page)
                    .text();
            List<String> leftOver = new ArrayList<>();
            parser.parse(cleaned).accept(new AbstractVisitor() {
                @Override
                public void visit(Text text) {
                    if (text.getLiteral().matches(".*(\\]\\[|[\\[`*]|\\]\\(|---|\\w \\| \\w).*")) {
                        leftOver.add(text.getLiteral());
                    }
                }

                @Override
                public void visit(FencedCodeBlock code) {
                    if (code.getClosingFenceLength() == null) {
                        leftOver.add("an open fence");
                    }
                }
            });
            assertThat(leftOver).as("seed %d:%n%s", seed, cleaned).isEmpty();
        }
    }
}
