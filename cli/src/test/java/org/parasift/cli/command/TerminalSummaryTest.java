package org.parasift.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.LinearModel;
import org.parasift.cli.Run;
import org.parasift.cli.common.Console;

/** What a person reads fits on a terminal of 24 lines, and says how to see the rest. */
class TerminalSummaryTest {
    private static final Console.Terminal TERMINAL = new Console.Terminal(true, false);
    private static final Path EXAMPLES = Run.PROJECT.resolve("docs/examples");
    private static final Path NEWS = EXAMPLES.resolve("news.txt");
    private static final String STORY = "India and China agreed on Monday to withdraw troops from their border.\n";

    @TempDir
    static Path root;

    private static Path tags() {
        return root.resolve("tags.psm");
    }

    @BeforeAll
    static void train() throws IOException {
        LinearModel.install(root);
        redirected("train", EXAMPLES.resolve("tags.csv"), "--multi-label", "--recipe=words", "-o", tags());
    }

    @Test
    void inspectLeavesTheManifestToRedirectedOutput() {
        assertThat(summary("inspect")).contains("\ndecisions ", "\ntrainer ").doesNotContain("sha256");
        assertThat(summary("inspect", tags())).contains("economy, farming, weather");
        assertThat(redirected("inspect")).contains("\nrecipe\n", "sha256").doesNotContain("\nmore  ");
    }

    @Test
    void inspectListsWordsUnlessFeaturesAreRequested() {
        assertThat(summary("inspect", Run.topics(root))).containsPattern("\n  sport: .*goal");
        assertThat(shown("inspect", LinearModel.file(root), "--features=2")).contains("\nstrongest for spam\n");
    }

    @Test
    void explainGivesEachParagraphADecisionAndItsReasons() {
        String shown = summary("explain", NEWS);
        assertThat(shown)
                .contains("geopolitics score: +")
                .containsPattern("\n  1  DROP .* Share this article\n     \\w")
                .containsPattern("\n  2  KEEP .*…\n     spam score: ");
        assertThat(shown.lines()).allMatch(line -> line.length() <= 80);
    }

    @Test
    void theRemovedParagraphsOfALongArticleAreShownFirst() throws IOException {
        StringBuilder article = new StringBuilder();
        for (int i = 0; i < 30; i++) {
            article.append(STORY.replace("troops", (100 + i) + " troops"));
        }
        Path file = Files.writeString(root.resolve("long.txt"), article + "Sign up for our newsletter\n");
        assertThat(summary("explain", file)).contains(" 30  DROP ", "and 23 other paragraphs");
    }

    @Test
    void explainStopsWhenTheScreenIsFull() throws IOException {
        assertThat(summary("explain", Run.SEEDS)).contains("shown     1 of 5 records; use --id");
        Path texts = Files.writeString(root.resolve("texts.csv"), "text\n" + "Heavy rain is forecast\n".repeat(9));
        assertThat(summary("explain", texts, "-m", tags())).contains("score for weather", " of 9 records");
    }

    @Test
    void explainNamesEachFeatureOnceOnATerminal() {
        assertThat(summary("explain", NEWS, "-p", 1)).contains("score for spam").doesNotContain("[");
        assertThat(shown("explain", NEWS, "--reasons=12"))
                .isEqualTo(redirected("explain", NEWS).replaceAll("(?m)  \\[.*]$", ""));
    }

    @Test
    void anOutputFileGetsTheWholeExplanation() {
        Path file = root.resolve("reasons.txt");
        assertThat(shown("explain", NEWS, "-o", file)).isEmpty();
        assertThat(file).content().contains("[word:troops]").isEqualTo(redirected("explain", NEWS));
    }

    @Test
    void evaluateShowsTheMainScoresAndTheWorstMistakes() {
        Object[] words = {"evaluate", EXAMPLES.resolve("paragraphs-test.csv"), "-m", LinearModel.file(root)};
        assertThat(summary(words))
                .contains("label F1", "spam F1", "The worst mistakes (3 of ")
                .doesNotContain("actual \\ predicted");
        assertThat(redirected(words)).contains("actual \\ predicted", "The worst mistakes (5 of ");
        assertThat(summary("evaluate", EXAMPLES.resolve("tags-test.csv"), "-m", tags()))
                .contains("micro F1");
    }

    @Test
    void evaluateListsTheWeakestOfManyLabels() throws IOException {
        StringBuilder rows = new StringBuilder("label,text\n");
        for (int i = 0; i < 120; i++) {
            rows.append("label" + i % 12 + ",about topic" + i % 12 + " number " + i + "\n");
        }
        Path model = root.resolve("many.psm");
        Path table = Files.writeString(root.resolve("many.csv"), rows);
        redirected("train", table, "--recipe=words", "-o", model);
        Files.writeString(table, rows.toString().replace("number", "no.") + "label9,about topic8\n");
        assertThat(summary("evaluate", table, "-m", model)).contains("\nlabel9 ", "and 4 labels with at least this F1");
        assertThat(summary("inspect", model)).contains(" and 6 others\n");
    }

    @Test
    void predictWarnsAboutArticlesButNotAboutASentence() {
        assertThat(Run.in(root, STORY, "predict", "-").succeeded().err()).doesNotContain("parasift: ");
        assertThat(Run.in(root, "", "predict", NEWS).succeeded().err())
                .contains("use clean")
                .doesNotContain("--article-column");
    }

    @Test
    void trainingOnTheSeedsEndsWithACommandThatWorks() {
        Path model = root.resolve("seeds.psm");
        List<String> lines =
                shown("train", "--recipe=words", "-o", model).lines().toList();
        assertThat(lines)
                .last()
                .asString()
                .startsWith("try it    echo 'Sign up for our newsletter' | ")
                .endsWith(" predict - -m " + model);
        Run tried = Run.in(root, "Sign up for our newsletter\n", "predict", "-", "-m", model);
        assertThat(tried.succeeded().err()).doesNotContain("parasift: ");
    }

    @Test
    void theExamplesOfTrainAreForUsers() {
        String help = redirected("train", "--help");
        assertThat(help.substring(help.indexOf("\nExamples:"))).doesNotContain("--shipped");
    }

    private static String summary(Object... words) {
        String shown = shown(words);
        assertThat(shown.lines().toList())
                .hasSizeLessThan(24)
                .last()
                .asString()
                .startsWith("more  ")
                .contains("redirect the output");
        return shown;
    }

    private static String shown(Object... words) {
        return Run.on(TERMINAL, root, "", words).succeeded().out();
    }

    private static String redirected(Object... words) {
        return Run.in(root, "", words).succeeded().out();
    }
}
