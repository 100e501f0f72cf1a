package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.Samples.FOOTBALL;
import static org.parasift.cli.testing.Samples.TALKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Browser;
import org.parasift.cli.testing.Samples;
import org.parasift.io.internal.write.Csv;

/** Tests that the report of {@code clean} accounts for every article, and that any of them can be found and marked. */
class CleaningReportArticlesTest {
    private static final String BOILERPLATE = "Sign up for our newsletter\nAll rights reserved";
    private static final String USERS_OWN = "My own notes.";
    private static final String SHOWN = ".articles li:not([hidden])";

    @TempDir
    Path root;

    @Test
    @Tag("slow")
    @Tag("ci")
    void theCountsAndListsAreThoseOfTheFilesWritten() throws IOException, InterruptedException {
        for (String name : List.of("kept1", "kept2", "kept3", "listed", "blocked1", "blocked2")) {
            write("in/" + name + ".txt", TALKS);
        }
        write("in/sport1.txt", FOOTBALL);
        write("in/sport2.txt", FOOTBALL);
        write("in/menu.txt", BOILERPLATE);
        write("in/broken.json", "{\"text\": ");
        write("out/blocked1.txt", USERS_OWN);
        write("out/blocked2.txt", USERS_OWN);
        Run run = clean(root.resolve("in"), "--out-dir", root.resolve("out"), "--drop-ids", write("ids", "listed"));
        String read = "9 articles: kept 3, dropped 2 as off-topic, dropped 1 by id, emptied 1 as boilerplate,"
                + " 2 could not be written";
        assertThat(run.err()).contains(read, "10 records read, 3 failed");
        try (Browser browser = open()) {
            assertThat(texts(browser, "#summary .lead")).contains("Read " + read + ".");
            assertThat(texts(browser, "#articles .tiles p"))
                    .containsExactly(
                            "3 kept", "2 off-topic", "1 emptied as boilerplate", "1 dropped by id", "3 failed");
            assertThat(ids(browser, "#kept")).hasSize(3).isEqualTo(filesWith(TALKS));
            assertThat(ids(browser, "#dropped, #emptied, #excluded"))
                    .containsExactly("sport1", "sport2", "menu", "listed")
                    .containsExactlyInAnyOrderElementsOf(filesWith(""));
            assertThat(ids(browser, "#failed")).hasSize(2).isEqualTo(filesWith(USERS_OWN));
            assertThat(texts(browser, "#failed .problem"))
                    .hasSize(3)
                    .allSatisfy(problem -> assertThat(run.err()).contains(problem));
            assertThat(texts(browser, "#topic .tiles .on")).containsExactly("3 sure");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void markingAnArticleLeavesItsNamesakeAlone() throws IOException, InterruptedException {
        write("in/a/4.txt", TALKS + "\nThe envoys of both governments will meet again in Ankara.");
        write("in/b/4.txt", TALKS);
        write("in/a/5.txt", FOOTBALL + "\nThe fans of Ankara sang.");
        write("in/b/5.txt", FOOTBALL);
        clean(root.resolve("in"), "--out-dir", root.resolve("out")).succeeded();
        try (Browser browser = open()) {
            search(browser, "ankara");
            browser.click("#kept li:not([hidden]) [name=drop]");
            browser.click("#dropped li:not([hidden]) [name=keep]");
            assertThat(texts(browser, ".articles li:has(:checked) bdi:last-of-type"))
                    .containsExactly("./a/5", "./a/4");
            browser.download("#selection .save[data-list=keep]", root.resolve("keep-ids.txt"));
            rerunWithoutMarked(browser);
        }
        assertThat(root.resolve("out/a/4.txt")).isEmptyFile();
        assertThat(root.resolve("out/b/4.txt")).hasContent(TALKS);
        assertThat(root.resolve("out/a/5.txt")).content().contains("The striker");
        assertThat(root.resolve("out/b/5.txt")).isEmptyFile();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--whole-lines", "--any-topic"})
    @Tag("slow")
    void anArticleThatIsNotDoubtfulCanBeFoundAndDropped(String option) throws IOException, InterruptedException {
        String table = "id,text\n" + Csv.line(7, TALKS + "\nThe red line runs through Kyiv, the envoy said.")
                + Csv.line(7, TALKS + "\nThe Red Cross drew a line, the envoy said.");
        clean(write("in.csv", table), "-o", root.resolve("out.csv"), option).succeeded();
        try (Browser browser = open()) {
            search(browser, "red line");
            assertThat(texts(browser, "#found a")).containsExactly("Kept articles: 2");
            search(browser, "\"line red\"");
            assertThat(browser.value("document.getElementById('found').textContent"))
                    .startsWith("No listed article matches");
            for (String query : List.of("\"red line\"", "“Red  line” envoy", "«red line»", "'red line'", "\"red li")) {
                search(browser, query);
                assertThat(texts(browser, SHOWN + " blockquote"))
                        .as(query)
                        .singleElement()
                        .asString()
                        .contains("Kyiv");
            }
            browser.click("#kept .all[data-list=drop]");
            rerunWithoutMarked(browser);
        }
        assertThat(root.resolve("out.csv")).content().contains("Red Cross").doesNotContain("Kyiv");
    }

    @Test
    @Tag("slow")
    void anArticleBeyondTheListedTextsIsFoundByItsTitle() throws IOException, InterruptedException {
        StringBuilder table = new StringBuilder("id,title,text\n");
        for (int i = 0; i < 1020; i++) {
            table.append(Csv.line("n" + i, i == 1010 ? "Zanzibar" : "Talks", "The talks ended on Monday."));
        }
        clean(write("in.csv", table.toString()), "-o", root.resolve("out.csv"), "--any-topic")
                .succeeded();
        try (Browser browser = open()) {
            assertThat(texts(browser, "#kept .coverage summary").getFirst())
                    .contains("Only the first 1,000 are listed with their text", "The next 20 can be found by title");
            search(browser, "zanzibar");
            browser.click(SHOWN + " [name=drop]");
            browser.download("#selection .save[data-list=drop]", root.resolve("drop-ids.txt"));
            assertThat(browser.complaints()).isEmpty();
        }
        assertThat(root.resolve("drop-ids.txt")).hasContent("n1010");
    }

    @Test
    void anArticleWithoutTextHasNoTopicProbability() throws IOException {
        clean(write("in.csv", "id,text\nnone,\n" + Csv.line("talks", TALKS))).succeeded();
        assertThat(root.resolve("report.html"))
                .content()
                .contains("Articles without text")
                .containsOnlyOnce("title=\"Topic probability\"");
    }

    @Test
    void anArticleInAnIdListHasOnlyTheMarkThatChangesIt() throws IOException {
        Path in = write("in.csv", Samples.csv());
        clean(in, "--keep-ids", write("keep", "b"), "--drop-ids", write("drop", "c"))
                .succeeded();
        assertThat(root.resolve("report.html"))
                .content()
                .contains("name=\"drop\" value=\"a\"", "name=\"keep\" value=\"c\"", "remove its id from")
                .doesNotContain("value=\"b\"", "name=\"drop\" value=\"c\"");
    }

    @Test
    void noArticleOfAJsonFileThatCannotBeWrittenIsKept() throws IOException {
        String array = "[" + Samples.line("a", TALKS) + "," + Samples.line("b", TALKS) + "]";
        write("in/blocked.json", array);
        write("in/free.json", array);
        write("out/blocked.json", USERS_OWN);
        String read = "4 articles: kept 2, dropped 0 as off-topic, 2 could not be written";
        assertThat(Run.in(root, "", "clean", root.resolve("in"), "--out-dir", root.resolve("out"))
                        .err())
                .contains(read);
        clean(root.resolve("in"), "--out-dir", root.resolve("out"));
        assertThat(root.resolve("report.html")).content().contains(read, "<b>2</b> failed");
    }

    @Test
    void aResumedRunCountsWhatTheInterruptedRunCouldNotWrite() throws IOException {
        StringBuilder input = new StringBuilder();
        for (int i = 0; i < 60; i++) {
            input.append("{\"id\":\"n" + i + "\",\"text\":\"" + (i % 3 == 1 ? FOOTBALL : TALKS).replace("\n", "\\n")
                    + "\"}\n");
        }
        write("out/n0.txt", USERS_OWN);
        List<Object> words = new ArrayList<>(List.of("clean", "-", "--from=jsonl", "--to=text", "--skip-off-topic"));
        words.addAll(List.of("--out-dir", root.resolve("out"), "--removed", root.resolve("log.jsonl")));
        Run.interrupted(root, input.toString(), input.length() / 2, words.toArray());
        words.addAll(List.of("--resume", "--report", root.resolve("report.html")));
        Run.in(root, input.toString(), words.toArray());
        assertThat(filesWith(TALKS)).hasSize(39);
        assertThat(root.resolve("report.html"))
                .content()
                .contains("60 articles: kept 39, dropped 20 as off-topic, 1 could not be written")
                .contains("n0.txt: not written by the interrupted run");
    }

    private Path write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return Files.writeString(file, text);
    }

    private Run clean(Path input, Object... options) {
        List<Object> words = new ArrayList<>(List.of("clean", input, "--report", root.resolve("report.html")));
        words.addAll(List.of(options));
        return Run.in(root, "", words.toArray());
    }

    /** Returns the sorted names, without their suffix, of the text files in the output folder that have this content. */
    private List<String> filesWith(String content) throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.list(root.resolve("out"))) {
            for (Path file : files.sorted().toList()) {
                String name = String.valueOf(file.getFileName());
                if (name.endsWith(".txt") && Files.readString(file).strip().equals(content)) {
                    names.add(name.substring(0, name.length() - ".txt".length()));
                }
            }
        }
        return names;
    }

    private Browser open() throws IOException, InterruptedException {
        Browser browser = Browser.open(root, root.resolve("report.html").toUri().toString(), 360, 740);
        browser.await("document.readyState === 'complete' && document.getElementById('rescue') !== null");
        return browser;
    }

    private static void search(Browser browser, String query) throws InterruptedException {
        browser.value("document.getElementById('find').value = ''");
        browser.click("#find");
        browser.type(query);
    }

    private static List<String> ids(Browser browser, String lists) throws InterruptedException {
        return texts(browser, ":is(" + lists + ") li bdi:last-of-type");
    }

    private static List<String> texts(Browser browser, String selector) throws InterruptedException {
        return browser.value("[...document.querySelectorAll('" + selector + "')]"
                        + ".map(element => element.textContent.replaceAll('\\n', ' ')).join('\\n')")
                .lines()
                .toList();
    }

    /** Saves the ids to drop, and runs the page's command, whose arguments have no spaces. */
    private void rerunWithoutMarked(Browser browser) throws InterruptedException {
        browser.download("#selection .save[data-list=drop]", root.resolve("drop-ids.txt"));
        String command = browser.value("document.getElementById('command').textContent");
        assertThat(browser.complaints()).isEmpty();
        Object[] words = Stream.of(
                        command.substring(command.indexOf(" clean ") + 1).split(" ", -1))
                .map(word -> word.endsWith("-ids.txt") ? root.resolve(word) : word)
                .toArray();
        Run.in(root, "", words).succeeded();
    }
}
