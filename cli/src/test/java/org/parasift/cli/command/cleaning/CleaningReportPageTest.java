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
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Browser;
import org.parasift.cli.testing.Samples;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.write.Csv;

/** Tests the report of {@code clean}, including its controls in a real browser. */
class CleaningReportPageTest {
    private static final String MARKUP = "</script><img src=x onerror=\"document.title='x'\"> {{title}}";
    private static final String ODD_ID = "#1 é+%20 \u202E\"><b>中\r\n😀";
    private static final String SHOWN = "document.querySelectorAll('#dropped li:not([hidden])').length";

    @TempDir
    Path root;

    @Test
    @Tag("slow")
    void tickedArticlesComeBackWithTheCommandShown() throws IOException, InterruptedException {
        StringBuilder table = new StringBuilder("id,title,site,text\n");
        table.append(Csv.line("talks", "Prisoner swap", "news.example", TALKS + "\n" + TEASER));
        table.append(
                Csv.line(ODD_ID, "Derby football match " + MARKUP, MARKUP, FOOTBALL + "\nDerby fans sang.\n" + TEASER));
        for (int i = 0; i < 30; i++) {
            table.append(Csv.line("m" + i, "Football " + "x".repeat(300), "sport.example", FOOTBALL + "\n" + TEASER));
        }
        clean(table.toString());
        Path ids = root.resolve("keep-ids.txt");
        String command;
        try (Browser browser = open()) {
            assertThat(browser.value(SHOWN)).isEqualTo("5");
            browser.click("#dropped .more");
            assertThat(browser.value(SHOWN)).isEqualTo("31");
            assertThat(browser.value("document.querySelectorAll('main img, main script').length"))
                    .isEqualTo("0");
            for (int width : List.of(1200, 320)) {
                browser.size(width, 740);
                assertThat(browser.value("document.documentElement.scrollWidth - document.documentElement.clientWidth"))
                        .isEqualTo("0");
            }
            browser.click("#dropped .all");
            assertThat(browser.value("document.getElementById('ticked').textContent"))
                    .isEqualTo("31 ticked");
            browser.click("#clear");
            assertThat(browser.value("document.querySelector('#rescue .save').disabled"))
                    .isEqualTo("true");

            browser.click("#dropped input[value=m7]");
            browser.click("#dropped [type=search]");
            browser.type("DÉRBY match");
            assertThat(browser.value(SHOWN)).isEqualTo("1");
            assertThat(browser.value("document.querySelector('#dropped li:not([hidden]) b').textContent"))
                    .endsWith(MARKUP);
            browser.click("#dropped li:not([hidden]) b");
            browser.download("#selection .save", ids);
            command = browser.value("document.getElementById('command').textContent");
            assertThat(browser.value("performance.getEntriesByType('resource').length"))
                    .isEqualTo("0");
            assertThat(browser.complaints()).isEmpty();
        }
        assertThat(Files.readString(ids)).isEqualTo("m7\n" + JsonObject.quote(ODD_ID) + "\n");
        assertThat(command).endsWith(" --keep-ids keep-ids.txt");
        String cleaned = rerun(command.replace("keep-ids.txt", ids.toString()));
        assertThat(cleaned).contains("Derby fans sang.").doesNotContain(TEASER);
        assertThat(matches(cleaned, "(The striker)")).hasSize(2);
    }

    @Test
    @Tag("slow")
    void articlesMarkedAsOffTopicGoWithTheCommandShown() throws IOException, InterruptedException {
        String table = "id,text\n" + Csv.line("talks", TALKS) + Csv.line("wanted", FOOTBALL + "\nDerby fans sang.")
                + Csv.line(ODD_ID, FOOTBALL) + Csv.line("it's, \"b\"", FOOTBALL);
        clean(table, "--topic-threshold=0.000001");
        Path keep = root.resolve("keep-ids.txt");
        Path drop = root.resolve("drop-ids.txt");
        String command;
        try (Browser browser = open()) {
            browser.click("#review [name=drop][value=wanted]");
            browser.click("#review [name=keep][value=wanted]");
            browser.click("#review .all[data-list=drop]");
            browser.reload();
            assertThat(browser.value(
                            "[...document.querySelectorAll('#review :checked')].map(box => box.name).sort().join()"))
                    .isEqualTo("drop,drop,keep");
            assertThat(browser.value("document.documentElement.scrollWidth - document.documentElement.clientWidth"))
                    .isEqualTo("0");
            browser.download("#selection .save[data-list=keep]", keep);
            browser.download("#selection .save[data-list=drop]", drop);
            command = browser.value("document.getElementById('command').textContent");
            assertThat(browser.complaints()).isEmpty();
        }
        assertThat(command).endsWith(" --keep-ids keep-ids.txt --drop-ids drop-ids.txt --topic-threshold 0.000001");
        String cleaned =
                rerun(command.replace("keep-ids.txt", keep.toString()).replace("drop-ids.txt", drop.toString()));
        assertThat(cleaned).contains("ceasefire", "Derby fans sang.").containsOnlyOnce("The striker");
    }

    @Test
    void doubtfulArticlesAreListedLeastLikelyFirstUpToALimit() throws IOException {
        StringBuilder table = new StringBuilder("id,text\n");
        for (int i = 0; i < 510; i++) {
            table.append(Csv.line(i, FOOTBALL.lines().toList().get(i % 3)));
        }
        String page = clean(table.toString(), "--topic-threshold=0.000001");
        assertThat(page).contains("0 sure, 510 doubtful", "Only the first 500 are listed");
        assertThat(matches(page, "data-probability=\"([^\"]+)").stream()
                        .map(Double::valueOf)
                        .toList())
                .hasSize(500)
                .isSorted();
    }

    @Test
    @Tag("slow")
    void selectingAThresholdUpdatesTheChartAndTheCommand() throws IOException, InterruptedException {
        clean(Samples.csv(), "--topic-threshold=0.123");
        String options = "document.getElementById('options').textContent";
        try (Browser browser = open()) {
            assertThat(browser.value(options)).isEqualTo(" --topic-threshold 0.123");
            browser.click("[name=threshold][value='0.5']");
            browser.reload();
            assertThat(browser.value(options)).isEqualTo(" --topic-threshold 0.5");
            assertThat(browser.value("document.getElementById('marker').getAttribute('x')"))
                    .isEqualTo("50%");
            assertThat(browser.value("document.getElementById('command').textContent"))
                    .containsOnlyOnce("--topic-threshold");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void searchFindsAWordAnywhereAndTicksSurviveAReload() throws IOException, InterruptedException {
        String late = FOOTBALL + "\nThe fans sang.\nThe Ban\u00ADdits won the other match.";
        String table = "id,text\n" + Csv.line("a", FOOTBALL) + Csv.line("b", late) + Csv.line("c", FOOTBALL);
        assertThat(clean(table)).contains("The search covers the full text of all of them");
        String ticked = "[...document.querySelectorAll('.articles :checked')].map(box => box.value)";
        try (Browser browser = open()) {
            browser.click("#dropped [type=search]");
            browser.type("bandits striker");
            assertThat(browser.value(SHOWN)).isEqualTo("1");
            assertThat(browser.value("document.querySelector('.excerpt').textContent"))
                    .isEqualTo("The Ban\u00ADdits won the other match.");
            browser.click("#dropped .all");

            browser.reload();
            assertThat(browser.value(ticked)).isEqualTo("b");
            assertThat(browser.value("document.getElementById('options').textContent"))
                    .isEqualTo(" --keep-ids keep-ids.txt");

            clean("id,text\n" + Csv.line("b", FOOTBALL));
            browser.reload();
            assertThat(browser.value(ticked)).as("ticks in another report").isEmpty();
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void theCommandForTheRestKeepsAnArticleBeyondTheSearchLimit() throws IOException, InterruptedException {
        String late = (FOOTBALL + "\n").repeat(400) + "The Bandits won the other match.";
        String page = clean("id,text\n" + Csv.line("a", FOOTBALL) + Csv.line("b", late));
        assertThat(page).contains("only the first 100,000 characters of 1 longer article");
        String command;
        try (Browser browser = open()) {
            browser.click("#dropped [type=search]");
            browser.type("bandits");
            assertThat(browser.value(SHOWN)).isEqualTo("0");
            command = browser.value("document.querySelector('.coverage pre').textContent");
        }
        assertThat(command).endsWith(" --keep-articles-with='bandits'");
        assertThat(rerun(command.replace("'", ""))).contains("The Bandits won");
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void searchQuotesTheBestPassageAndIgnoresTheShapeOfQuotationMarks() throws IOException, InterruptedException {
        String early = "The redundant cardboard of the team stands in Tirana.";
        String late = "The fans called the red card in the cup final “a joke” – Iran’s referee did not.";
        clean("id,text\n" + Csv.line("a", FOOTBALL + "\n" + FOOTBALL + "\n" + early + "\n" + late));
        try (Browser browser = open()) {
            for (String query : List.of("red card", "card", "iran", "\"a joke\" - iran's", "team card final")) {
                browser.value("document.querySelector('#dropped [type=search]').value = ''");
                browser.click("#dropped [type=search]");
                browser.type(query);
                assertThat(browser.value("document.querySelector('.excerpt')?.textContent"))
                        .as(query)
                        .isEqualTo(late);
            }
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void emptiedArticlesAreNotKeptInTheReportOrTheSummary() throws IOException {
        String table = "id,text\n"
                + Csv.line("talks", TALKS)
                + Csv.line("football", FOOTBALL)
                + Csv.line("error", "404 Not Found\nThe page you requested could not be found.")
                + Csv.line("boilerplate", "Sign up for our newsletter\nAll rights reserved")
                + Csv.line("blank", "");
        String summary = "5 articles: kept 1, dropped 1 as off-topic, emptied 2 as boilerplate, 1 had no text";
        assertThat(Run.in(root, table, "clean", "-", "--from=csv", "--to=csv").err())
                .contains("read      " + summary + "\n");
        String page = clean(table, "--topic-threshold=0.1");
        assertThat(page)
                .contains(summary, "<b>0</b> doubtful", "<b>1</b> sure", "<b>3</b> left without text")
                .contains("<td>1</td><td>this run", "had no text</th><td>1")
                .doesNotContain("Doubtful articles");
        assertThat(matches(page, "</label></th><td>(\\d+)")).isSubsetOf("0", "1", "2");
        assertThat(clean(table, "--topic-threshold=0.9"))
                .contains("1 had no text")
                .doesNotContain("removed part of");
    }

    @Test
    void anEmptyTextDoesNotStopTheReport() throws IOException {
        assertThat(clean("id,text\n" + Csv.line("a", " ") + Csv.line("b", FOOTBALL)))
                .contains("</html>");
    }

    @Test
    void entriesLinkOnlyToWebAddresses() throws IOException {
        String page = clean("id,url,text\n"
                + Csv.line("a", " https://sport.example/a?b=1&c=\"2\"", FOOTBALL)
                + Csv.line("HTTP://sport.example/b", "", FOOTBALL)
                + Csv.line("c", "javascript:alert('https://sport.example')", FOOTBALL)
                + Csv.line("d", "file:///d.html", FOOTBALL)
                + Csv.line("e", "//sport.example/e", FOOTBALL));
        assertThat(matches(page, "<a href=\"([^#][^\"]*)"))
                .containsExactly("https://sport.example/a?b=1&amp;c=&quot;2&quot;", "HTTP://sport.example/b");
    }

    @Test
    void thresholdTableAgreesWithRunsAtThoseThresholds() throws IOException {
        List<String> sentences = (TALKS + "\n" + FOOTBALL).lines().toList();
        StringBuilder table = new StringBuilder("text\n");
        for (int subset = 1; subset < 1 << sentences.size(); subset++) {
            List<String> story = new ArrayList<>();
            for (int i = 0; i < sentences.size(); i++) {
                if ((subset >> i & 1) == 1) {
                    story.add(sentences.get(i));
                }
            }
            table.append(Csv.line(String.join("\n", story)));
        }
        String page = clean(table.toString());
        List<String> thresholds = matches(page, "name=\"threshold\" value=\"([^\"]+)");
        List<String> kept = matches(page, "</label></th><td>(\\d+)");
        int current =
                Integer.parseInt(matches(page, "<td>(\\d+)</td><td>this run").get(0));
        assertThat(page)
                .contains("<td>" + kept.get(0) + "</td><td>+" + (Integer.parseInt(kept.get(0)) - current) + "</td>");
        assertThat(kept.stream().distinct()).hasSizeGreaterThan(3);
        for (int i = 0; i < thresholds.size(); i++) {
            Run run = Run.in(
                    root,
                    table.toString(),
                    "clean",
                    "-",
                    "--from",
                    "csv",
                    "--to",
                    "jsonl",
                    "--skip-off-topic",
                    "--topic-threshold",
                    thresholds.get(i));
            assertThat(run.out().lines()).as(thresholds.get(i)).hasSize(Integer.parseInt(kept.get(i)));
        }
        List<Double> dropped =
                matches(page.substring(0, page.indexOf("id=\"review\"")), "data-probability=\"([^\"]+)").stream()
                        .map(Double::valueOf)
                        .toList();
        assertThat(dropped).hasSizeGreaterThan(3).isSortedAccordingTo((a, b) -> Double.compare(b, a));
        assertThat(page).as("ids of a table without an id column").contains("value=\"in%3A56\"");
    }

    @Test
    void boilerplateStatisticsDoNotDependOnTheTopicFilter() throws IOException {
        String removed = "Removed 3 of 12 paragraphs";
        String frequent = TEASER + "</bdi> <small>× 3";
        assertThat(clean(Samples.csv()))
                .contains(removed, frequent, "dropped 1 as off-topic")
                .doesNotContain("<del>The coach praised");
        assertThat(clean(Samples.csv(), "--any-topic"))
                .contains(removed, frequent)
                .doesNotContain("id=\"topic\"", "Dropped");
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void pageIsBoundedAndTheSameForAnyThreadCount() throws IOException {
        StringBuilder table = new StringBuilder("id,title,text\n");
        for (int i = 0; i < 1100; i++) {
            table.append(Csv.line(i == 0 ? "x".repeat(100_000) : i, "Football ".repeat(i < 3 ? 1000 : 1), FOOTBALL));
        }
        String page = clean(table.toString(), "--threads", "1");
        assertThat(matches(page, "(<li data-probability)")).hasSize(1000);
        assertThat(page)
                .contains("Only the nearest 1,000 are listed")
                .hasSizeLessThan(1_200_000)
                .doesNotContain("x".repeat(400));
        assertThat(clean(table.toString(), "--threads=3")).isEqualTo(page);
    }

    @Test
    void aSecondRoundKeepsTheEarlierIds() throws IOException {
        Path ids = Files.writeString(root.resolve("keep-ids.txt"), "b\n");
        assertThat(clean(Samples.csv() + Samples.row("d", FOOTBALL), "--keep-ids", ids))
                .contains(
                        "<b>1</b> kept on request",
                        "<b>1</b> dropped",
                        "keep-ids.txt<span id=\"options\" class=\"options\"> --keep-ids keep-ids-2.txt");
    }

    @Test
    void cleaningInPlaceWarnsThatTheInputIsGone() throws IOException {
        Path in = Files.writeString(root.resolve("in.csv"), Samples.csv());
        Run.in(root, "", "clean", in, "-o", in, "--report", root.resolve("report.html"));
        assertThat(root.resolve("report.html"))
                .content()
                .contains("This run replaced its input")
                .containsPattern(
                        "id=\"command\">[^<]*parasift restore [^<]*in.csv.parasift.removed &amp;&amp; [^<]*parasift clean ");
    }

    private String clean(String table, Object... options) throws IOException {
        Path in = Files.writeString(root.resolve("in.csv"), table);
        List<Object> words = new ArrayList<>(
                List.of("clean", in, "-o", root.resolve("out.csv"), "--report", root.resolve("report.html")));
        words.addAll(List.of(options));
        Run run = Run.in(root, "", words.toArray());
        assertThat(run.code()).as(run.err()).isZero();
        return Files.readString(root.resolve("report.html"));
    }

    /** Runs a command from the page, whose arguments have no spaces, and returns the cleaned table. */
    private String rerun(String command) throws IOException {
        Object[] words = command.substring(command.indexOf(" clean ") + 1).split(" ", -1);
        Run again = Run.in(root, "", words);
        assertThat(again.code()).as(again.err()).isZero();
        return Files.readString(root.resolve("out.csv"));
    }

    private Browser open() throws IOException, InterruptedException {
        Browser browser = Browser.open(root, root.resolve("report.html").toUri().toString(), 360, 740);
        browser.await("document.readyState === 'complete' && document.getElementById('rescue') !== null");
        return browser;
    }

    private static List<String> matches(String text, String regex) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
