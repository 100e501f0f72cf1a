package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.Samples.FOOTBALL;
import static org.parasift.cli.testing.Samples.TALKS;
import static org.parasift.cli.testing.Samples.TEASER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.common.Console;
import org.parasift.cli.testing.Samples;

/** What {@code clean} says when it ends, and that its report opens with the same words. */
class CleanSummaryTest {

    @TempDir
    Path root;

    @Test
    void anArticleThatIsEmptiedWithoutTheFilterIsNotDroppedAsOffTopic() {
        for (String option : List.of("--any-topic", "--keep-articles-with=the")) {
            assertThat(clean(FOOTBALL, option, "--drop", "the", "--report", report())
                            .err())
                    .contains("dropped 0 as off-topic", "1 emptied");
            assertThat(report()).content().contains("dropped 0 as off-topic");
        }
        assertThat(clean(FOOTBALL, "--any-topic", "--drop", "the", "--skip-off-topic", "--report", report())
                        .err())
                .contains("kept 0, dropped 0 as off-topic, emptied 1", "1 left out");
        assertThat(report()).content().contains("kept 0, dropped 0 as off-topic, emptied 1");
    }

    @Test
    void anEmptiedLineIsNotKept() {
        assertThat(clean("The talks go on.\nAn advert\n", "--from=lines", "--drop=advert")
                        .err())
                .contains("kept 1, dropped 0 as off-topic, emptied 1 as boilerplate");
    }

    @Test
    void theRunEndsWithTheArticlesAndTheRemovedText() {
        int teaser = TEASER.length();
        int talks = TALKS.length() + 1 + teaser;
        int football = FOOTBALL.length() + 1 + teaser;
        assertThat(withoutSpeed(clean(Samples.jsonl())))
                .isEqualTo("parasift: 1 article off-topic (not about geopolitics): 1 emptied; to keep them, use"
                        + " --keep-ids, --keep-articles-with or --any-topic\n"
                        + "read      3 articles: kept 2, dropped 1 as off-topic\n"
                        + "topic     of the kept articles: 2 sure, 0 doubtful\n"
                        + "removed   6 of 12 paragraphs " + fraction(2 * teaser + football, 2 * talks + football) + "\n"
                        + "          from the kept articles: 2 of 8 paragraphs " + fraction(teaser, talks) + "\n");
        assertThat(withoutSpeed(clean(Samples.jsonl(), "--any-topic")))
                .isEqualTo("read      3 articles: kept 3, dropped 0 as off-topic\n" + "removed   3 of 12 paragraphs "
                        + fraction(3 * teaser, 2 * talks + football) + "\n");
    }

    /** Returns the messages without the line that only a run of two seconds or more prints. */
    private static String withoutSpeed(Run run) {
        return run.err().replaceFirst("(?m)^input     [\\d,]+ records/s for [\\d:]+\n", "");
    }

    private static String fraction(int part, int whole) {
        return String.format(Locale.ROOT, "(%.1f%% of the text)", 100.0 * part / whole);
    }

    @Test
    void theReportSaysThatTheTopicWasNotChecked() throws IOException {
        clean("Οι υπουργοί συναντήθηκαν τη Δευτέρα στην Αθήνα για να συζητήσουν τα σύνορα.", "--report", report());
        assertThat(Files.readString(report())).contains("The topic filter kept 1 article unchecked");
    }

    @Test
    void aSingleArticleIsSummarizedToo() {
        String summary = """
                read      1 article: kept 1, dropped 0 as off-topic
                topic     of the kept articles: 1 sure, 0 doubtful
                removed   0 of 3 paragraphs (0.0% of the text)
                """;
        assertThat(clean(TALKS).err()).endsWith(summary);
        assertThat(clean(TALKS, "--report", report()).err()).endsWith(summary);
        assertThat(Run.on(new Console.Terminal(false, true), root, TALKS, "clean", "-")
                        .err())
                .contains("input     plain text with ")
                .endsWith(summary);
    }

    @Test
    void doubtAboutTheTopicIsNotDoubtAboutTheParagraphs() {
        assertThat(clean(FOOTBALL, "--topic-threshold=0.000001", "--report", report())
                        .err())
                .doesNotContain("may be spam");
        assertThat(report())
                .content()
                .contains("Doubtful articles")
                .doesNotContain("Dropped articles", "Doubtful paragraphs", "Doubtful:");
    }

    @Test
    void aTableWithoutRowsIsSummarizedAsEmpty() {
        assertThat(clean("id,text\n", "--from=csv", "--to=csv").err())
                .isEqualTo("read      0 articles: kept 0, dropped 0 as off-topic\n");
    }

    @Test
    void failedRecordsAreStillCountedInTheLastLine() {
        Run run = Run.in(root, Samples.jsonl() + "{\"id\":\"d\"}\n", "clean", "-");
        assertThat(run.err())
                .contains("read      3 articles: kept 2")
                .endsWith("done      4 records read, 1 failed (no field 'text')\n");
    }

    @Test
    void aRunThatStopsAndAClientGetNoSummary() {
        Run stopped = Run.in(root, Samples.jsonl() + "{\"id\":\"d\"}\n", "clean", "-", "--strict");
        assertThat(stopped.err()).contains("no field 'text'").hasLineCount(1);
        assertThat(clean(Samples.jsonl(), "--to=jsonl", "--request-field=request")
                        .err())
                .doesNotContain("read      ");
    }

    @Test
    void anEmptiedArticleIsInOneWarningOnly() {
        assertThat(clean(Samples.jsonl(), "--drop", "the", "--drop", "and").err())
                .contains("2 articles lost more than half of the text (2 emptied)", "1 article off-topic");
        assertThat(clean(FOOTBALL, "--any-topic", "--drop", "the").err())
                .contains("1 article lost more than half of the text (1 emptied)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--to=jsonl",
                "--any-topic",
                "--skip-off-topic",
                "--keep=goalkeeper",
                "--keep-at-least=0.5",
                "--keep-articles-with=coach",
                "--whole-lines",
                "--learn-templates"
            })
    void theReportOpensWithTheSummaryOfARunWithoutIt(String option) throws IOException {
        String input = Samples.jsonl() + Samples.line("d", Samples.FLAT_STORY + " " + Samples.PROMPT);
        List<String> summary = summary(clean(input, option, "--threads=1"));
        assertThat(summary(clean(input, option, "--threads=3", "--report", report())))
                .isEqualTo(summary);
        assertThat(reportSummary()).isEqualTo(summary).hasSizeGreaterThan(1);
    }

    @Test
    void theReportExplainsAnArticleThatWasDroppedInPart() {
        assertThat(clean(Samples.jsonl(), "--keep=goalkeeper", "--report", report())
                        .err())
                .contains("kept 3, dropped 0 as off-topic");
        assertThat(report()).content().contains("also removed part of 1 kept article", "<b>1</b> dropped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--whole-lines", "--any-topic"})
    void theReportLinksToEverySectionThatItHas(String option) throws IOException {
        clean(Samples.jsonl(), option, "--report", report());
        String page = Files.readString(report());
        List<String> links = matches(page.substring(0, page.indexOf("</nav>")), "href=\"#([^\"]+)");
        List<String> sections = matches(page, "<section id=\"([^\"]+)[^>]*><h2>");
        assertThat(links).isEqualTo(sections).contains("removals", "rescue");
    }

    @Test
    void aFolderGetsTheSameSummary() {
        assertThat(summary(clean(Samples.jsonl(), "--out-dir", root.resolve("out"))))
                .isEqualTo(summary(clean(Samples.jsonl())))
                .hasSize(4);
    }

    @Test
    void aResumedRunSaysWhatItDidNotCountUnlessTheReportCountsEverything() throws IOException {
        String input = Samples.jsonl().repeat(20);
        Path first = root.resolve("first.jsonl");
        Run.interrupted(root, input, input.length() / 2, "clean", "-", "--from=jsonl", "-o", first);
        assertThat(clean(input, "--from=jsonl", "-o", first, "--resume").err())
                .containsPattern("read      [1-5]\\d articles: .*, excluding the interrupted run\n")
                .endsWith("done      60 records\n");

        Path second = root.resolve("second.jsonl");
        Run.interrupted(root, input, input.length() / 2, "clean", "-", "--from=jsonl", "-o", second);
        Run resumed = clean(input, "--from=jsonl", "-o", second, "--resume", "--report", report());
        assertThat(resumed.err()).contains("20 articles off-topic").doesNotContain("exclud");
        assertThat(summary(resumed)).isEqualTo(summary(clean(input))).isEqualTo(reportSummary());
    }

    private Run clean(String input, Object... options) {
        List<Object> words = new ArrayList<>(List.of("clean", "-"));
        words.addAll(List.of(options));
        return Run.in(root, input, words.toArray()).succeeded();
    }

    private Path report() {
        return root.resolve("report.html");
    }

    private static List<String> summary(Run run) {
        return matches(run.err(), "(?m)^(?:read|topic +of the kept articles:|removed| +from the kept articles:) +(.*)");
    }

    private List<String> reportSummary() throws IOException {
        String page = Files.readString(report());
        String top = page.substring(page.indexOf("</h1>"), page.indexOf("</section>"));
        return matches(top, ">(?:Read|Topic of the kept articles:|Removed|From the kept articles:) ([^<]*)\\.<");
    }

    private static List<String> matches(String text, String regex) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
