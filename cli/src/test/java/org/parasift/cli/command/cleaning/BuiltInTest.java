package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;
import org.parasift.cli.common.Console;

/** The verbs in a fresh project, where nothing has been trained. */
class BuiltInTest {
    private static final Path ARTICLE = Run.SEEDS.resolve("001_2224c2a5299d7cdb.txt");

    @TempDir
    Path fresh;

    @Test
    void classifyCleanEvaluateExplainAndInspectNeedNoTraining() {
        Run classified = Run.in(fresh, "", "classify", ARTICLE);
        assertThat(classified.code()).isZero();
        assertThat(classified.err()).isEmpty();
        assertThat(classified.out()).contains(",KEEP,", ",DROP,");
        assertThat(Run.in(fresh, "", "clean", ARTICLE).out())
                .startsWith("USA orders personnel")
                .doesNotContain("Walmart says");
        assertThat(Run.in(fresh, "", "evaluate", Run.SEEDS).out())
                .contains("5 articles, 99 paragraphs scored")
                .doesNotContain("excluded", "skipped", "warning");
        assertThat(Run.in(fresh, "", "explain", ARTICLE, "--paragraph", 20).out())
                .contains("decision DROP", "score for spam\n");
        assertThat(Run.in(fresh, "", "inspect").out())
                .startsWith("file         built-in, ")
                .contains("\nfeatures     read by a network\n");
    }

    /** It has never seen the seeds, so they guard it. */
    @Test
    @Tag("model")
    void theSeedsStayAndTheirSpamGoesTheBlurbIncluded() {
        String verdicts = Run.in(fresh, "", "classify", Run.SEEDS).out();
        assertThat(verdicts.lines().filter(line -> !line.contains(",DROP,")))
                .as("75 paragraphs, a head, and at most one of 24 missed")
                .hasSizeBetween(76, 77);
        assertThat(verdicts.lines().filter(line -> line.contains("Meghan Markle and Prince Harry")))
                .singleElement()
                .asString()
                .contains(",DROP,");
        assertThat(Run.in(fresh, "", "evaluate", Run.SEEDS).out()).containsPattern("on-topic +75 +0\n");
    }

    /** Gossip is spam from its first paragraph to its last, unless articles may be about anything. */
    @Test
    void anArticleOnAnotherTopicIsSpamUnlessTheFilterIsOff() throws IOException {
        Path gossip = Files.writeString(fresh.resolve("gossip.txt"), """
                Singer stuns in silver gown at the gala

                The reality star arrived on the red carpet with her sister, wearing a floor-length silver gown and earrings.

                Fans on Instagram could not stop talking about her new hairstyle, and some wondered whether they date again.

                A friend told the magazine that the two have been spending time with the kids and her mom in Malibu.

                The singer, who released her latest album in March, will start her world tour with a new band this summer.
                """);
        String asItIs = Run.in(fresh, "", "classify", gossip, "--to", "labels").out();
        assertThat(asItIs.lines()).hasSize(5).allMatch("spam"::equals);
        Run any = Run.in(fresh, "", "classify", gossip, "--any-topic", "--to", "labels");
        assertThat(any.out().lines()).hasSize(5).filteredOn("spam"::equals).hasSizeLessThanOrEqualTo(1);
        assertThat(Run.in(fresh, "", "clean", gossip, "--any-topic").out()).contains("red carpet", "world tour");
        assertThat(Run.in(fresh, "", "explain", gossip, "-p", 1).out())
                .contains("topic: off-topic", "without the topic filter: on-topic");
        assertThat(Run.in(fresh, "", "explain", gossip, "-p", 1, "--any-topic")
                        .succeeded()
                        .out())
                .doesNotContain("other-subjects");
    }

    /** What a page has most of is not what its article is about. */
    @Test
    @Tag("model")
    void aShortArticleStaysAboveManyHeadlinesOnOtherTopics() throws IOException {
        List<String> paragraphs = new ArrayList<>(
                List.of(
                        "Iraqi forces retake two villages near Mosul",
                        "Iraqi troops backed by American air strikes retook two villages south of Mosul on Tuesday, an army spokesman said.",
                        "The ministry of defence in Baghdad said that 14 militants were killed and that engineers were clearing mines from the road.",
                        "Kurdish commanders warned that the offensive would fail unless the government sent more soldiers and ammunition to the front."));
        for (String who : List.of("Singer", "Reality star", "Supermodel", "Rapper", "Actress", "Royal cousin")) {
            for (String what : List.of(
                    "stuns in silver gown at gala",
                    "shows off beach body in Malibu",
                    "reveals the diet that changed everything",
                    "and new boyfriend split after a month",
                    "shares adorable photo of newborn twins",
                    "slams fans over that hairstyle",
                    "spotted shopping with famous ex",
                    "drops surprise summer album")) {
                paragraphs.add(who + " " + what);
            }
        }
        Path page = Files.writeString(fresh.resolve("page.txt"), String.join("\n\n", paragraphs));
        assertThat(Run.in(fresh, "", "classify", page, "--to", "labels")
                        .out()
                        .lines()
                        .limit(4))
                .hasSize(4)
                .allMatch("on-topic"::equals);
    }

    @Test
    void itHasAName() {
        assertThat(Run.in(fresh, "", "classify", ARTICLE, "-m", "built-in").out())
                .isEqualTo(Run.in(fresh, "", "classify", ARTICLE).out());
        assertThat(Run.in(fresh, "", "compare", "built-in", "built-in", Run.SEEDS)
                        .out())
                .contains("A and B make the same prediction for every row");
    }

    @Test
    void aPersonIsToldWhichModelItIsAndAScriptIsNot() {
        Console.Terminal terminal = new Console.Terminal(false, true);
        assertThat(Run.on(terminal, fresh, "", "classify", ARTICLE).err()).contains("model     built-in (use -m");
        assertThat(Run.on(terminal, fresh, "", "classify", ARTICLE, "-m", "built-in")
                        .succeeded()
                        .err())
                .doesNotContain("model     ");
        assertThat(Run.in(fresh, "", "classify", ARTICLE).succeeded().err()).isEmpty();
    }
}
