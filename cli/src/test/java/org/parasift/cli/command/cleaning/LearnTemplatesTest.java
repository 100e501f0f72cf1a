package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.SiteSamples.ARTICLES;
import static org.parasift.cli.testing.SiteSamples.FOOTER;
import static org.parasift.cli.testing.SiteSamples.footers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.SiteSamples;

/** Tests {@code clean --learn-templates}, and resuming a run with templates. */
class LearnTemplatesTest {
    @TempDir
    Path root;

    private Path input;

    @BeforeEach
    void writeInput() throws IOException {
        input = Files.writeString(root.resolve("a.jsonl"), SiteSamples.jsonl());
    }

    @Test
    void oneStepGivesTheSameAsTwo() {
        Path templates = root.resolve("t.csv");
        Run.in(root, "", "templates", input, "-o", templates);
        Run two = Run.in(root, "", "clean", input, "--to=csv", "--templates", templates);
        Run one = Run.in(root, "", "clean", input, "--to=csv", "--learn-templates");
        assertThat(footers(one.out())).isOne();
        assertThat(one.out()).isEqualTo(two.out());
        assertThat(one.err()).contains("templates removed 12 lines", "read      13 articles");
    }

    @Test
    void aFileThatIsCleanedInPlaceCanBeRestored() throws IOException {
        Path log = root.resolve("removed.jsonl");
        Run.in(root, "", "clean", input, "-o", input, "--learn-templates", "--removed", log);
        assertThat(footers(Files.readString(input))).isOne();
        assertThat(log).content().contains("in 12 of 12 articles of this site");
        assertThat(contents(root)).containsOnlyKeys("a.jsonl", "removed.jsonl");
        assertThat(Run.in(root, "", "restore", input, "--removed", log).out()).isEqualTo(SiteSamples.jsonl());
    }

    @ParameterizedTest
    @CsvSource({"news.example, keep, 13", "'', keep, 13", "news.example, auto, 13", "other.example, drop, 0"})
    void theRowsOfAFileTakePrecedence(String site, String decision, int left) throws IOException {
        Path templates = Files.writeString(root.resolve("t.csv"), SiteSamples.templates(site, decision));
        Run run = Run.in(root, "", "clean", input, "--learn-templates", "--templates", templates);
        assertThat(footers(run.out())).isEqualTo(left);
    }

    @Test
    void theReportListsTheTemplatesAndKeepsTheOptions() throws IOException {
        Path report = root.resolve("report.html");
        Run.in(root, "", "clean", input, "--learn-templates", "--drop-threshold=0.7", "--report", report);
        assertThat(report)
                .content()
                .contains("news.example</th><td><bdi>" + FOOTER + "</bdi></td><td>12 of 12</td><td>12</td>")
                .containsPattern("--learn-templates '?--drop-threshold(=|&#61;|&#x3D;)0.7");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-o @/out.jsonl",
                "--out-dir @/out",
                "--out-dir @/articles",
                "--out-dir @/articles --removed @/removed.jsonl"
            })
    void aResumedRunWritesWhatAnUninterruptedOneDoes(String output) throws IOException {
        String command = "clean @/articles --threads 1 --learn-templates " + output;
        Path whole = fill("whole");
        Run.in(root, "", (Object[]) words(command, whole));
        Path resumed = fill("resumed");
        interruptAtTheFirstFailure(words(command, resumed));
        Run second = Run.in(root, "", (Object[]) words(command + " --resume", resumed));
        assertThat(second.err()).doesNotContain("learned").contains("templates removed 2 lines");
        assertThat(contents(resumed)).isEqualTo(contents(whole));
    }

    @Test
    void aFolderThatIsCleanedInPlaceIsResumedWithoutTemplatesToo() throws IOException {
        Path here = fill("here");
        String command = "clean @/articles --threads 1 --drop editors --out-dir @/articles";
        interruptAtTheFirstFailure(words(command, here));
        assertThat(here.resolve("articles/a0.txt")).content().contains(FOOTER);
        Run.in(root, "", (Object[]) words(command + " --resume", here));
        Path log = here.resolve("articles.parasift.removed");
        assertThat(footers(Files.readString(log))).isEqualTo(ARTICLES);
        Files.delete(log);
        assertThat(contents(here).toString()).doesNotContain(FOOTER, ".parasift");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-o @/out.jsonl", "--out-dir @/out"})
    void aChangedTemplateFileCannotBeResumed(String output) throws IOException {
        Path here = fill("here");
        Path templates = Files.writeString(here.resolve("t.csv"), SiteSamples.templates("", "drop"));
        String command = "clean @/articles --threads 1 --templates @/t.csv --resume " + output;
        interruptAtTheFirstFailure(words(command, here));
        Files.writeString(templates, SiteSamples.templates("", "keep"));
        assertThat(Run.in(root, "", (Object[]) words(command, here)).err())
                .contains("left by a run with other inputs, options or model");
        Files.writeString(templates, SiteSamples.templates("", "DROP"));
        assertThat(Run.in(root, "", (Object[]) words(command, here)).err()).contains("templates removed 2 lines");
    }

    /** Writes a folder of articles, with a blank file before the last two, which are too few to learn from. */
    private Path fill(String name) throws IOException {
        Path articles = Files.createDirectories(root.resolve(name).resolve("articles"));
        for (int i = 0; i < ARTICLES; i++) {
            Files.writeString(articles.resolve((i < ARTICLES - 2 ? "a" : "c") + i + ".txt"), SiteSamples.article(i));
        }
        Files.writeString(articles.resolve("blank.html"), "<html></html>");
        return root.resolve(name);
    }

    private static String[] words(String command, Path here) {
        return Stream.of(command.split(" ", -1))
                .map(word -> word.replace("@", here.toString()))
                .toArray(String[]::new);
    }

    /** Ends a run when it reports the blank file. */
    private void interruptAtTheFirstFailure(String[] words) {
        Run.interruptAtMessage(root, "blank.html", words);
    }

    /** Returns the files of a folder by name, without the folder's own name in their texts. */
    private static Map<String, String> contents(Path folder) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(
                        folder.relativize(file).toString(),
                        Files.readString(file).replace(folder.toString(), "@"));
            }
        }
        return contents;
    }
}
