package org.parasift.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.FolderState;
import org.parasift.cli.testing.Samples;

/** {@code clean --out-dir --resume} keeps only the files that were written with its own settings. */
class FolderResumeTest {
    private static final String REFUSAL = "other inputs, options or model";
    private static final String EMPTY_FOLDER = "omit --resume and choose an empty folder";
    private static final String KEPT = "not written again";

    @TempDir
    Path root;

    @BeforeEach
    void writeArticles() throws IOException {
        Files.createDirectory(root.resolve("in"));
        write("in/a.txt", Samples.TALKS);
        write("in/z.txt", Samples.FOOTBALL);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--any-topic",
                "--topic-threshold 0.01",
                "--drop-threshold 0.5",
                "--keep-other-languages",
                "--keep minister",
                "--drop minister",
                "--keep-articles-with striker",
                "--keep-at-least 0.3",
                "--skip-off-topic",
                "--whole-lines",
                "--learn-templates",
                "--markdown",
                "--body-only",
                "--text-only",
                "--csv-safe",
                "--to jsonl",
                "--from lines",
                "--text-column body",
                "--encoding windows-1251"
            })
    void anotherOptionIsRefusedAndChangesNothing(String option) throws IOException {
        clean("").succeeded();
        var before = FolderState.of(root);

        Run run = clean("--resume " + option);

        assertThat(run.code()).isOne();
        assertThat(run.err()).contains(REFUSAL, "omit --resume");
        assertThat(FolderState.of(root)).isEqualTo(before);
    }

    /** The two sets of ids have the same hash code. */
    @ParameterizedTest
    @CsvSource({"--keep-file, talks, border", "--drop-file, talks, border", "--keep-ids, 1 4, 2 3"})
    void aChangedListIsRefused(String option, String before, String after) throws IOException {
        write("list", before.replace(' ', '\n'));
        clean(option + " @/list").succeeded();
        clean(option + " @/list --resume").succeeded();
        write("list", after.replace(' ', '\n'));
        assertThat(clean(option + " @/list --resume").err()).contains(REFUSAL);
    }

    @Test
    void aChangedModelIsRefused() throws IOException {
        String rows = "text,label\nThe talks go on.,on-topic\nRead more here,spam\n".repeat(8);
        Run.in(root, rows, "train", "-", "-o", root.resolve("m.psm")).succeeded();
        clean("-m @/m.psm").succeeded();
        clean("-m @/m.psm --resume").succeeded();
        Run.in(root, rows.replace("here", "now"), "train", "-", "-o", root.resolve("m.psm"))
                .succeeded();
        assertThat(clean("-m @/m.psm --resume").err()).contains(REFUSAL);
    }

    @Test
    void furtherInputsAndOtherLimitsContinueTheRun() throws IOException {
        clean("").succeeded();
        write("out/a.txt", KEPT);
        write("b.txt", Samples.TALKS);
        clean("@/b.txt --resume --largest-record 1m --largest-ratio 500").succeeded();
        assertThat(root.resolve("out/a.txt")).hasContent(KEPT);
        assertThat(root.resolve("out/b.txt")).hasContent(Samples.TALKS);
    }

    @Test
    void aResultWhoseInputHasChangedIsWrittenAgain() throws IOException {
        clean("").succeeded();
        write("out/a.txt", KEPT);
        write("in/z.txt", Samples.TALKS);

        clean("--resume").succeeded();

        assertThat(root.resolve("out/a.txt")).hasContent(KEPT);
        assertThat(root.resolve("out/z.txt")).hasContent(Samples.TALKS);
    }

    @Test
    void aChangeOfMarkupAloneCounts() throws IOException {
        String page =
                "<html><body><p><a href='https://example.org/old'>Talks</a> " + Samples.TALKS + "</p></body></html>";
        write("in/p.html", page);
        clean("--markdown").succeeded();
        write("in/p.html", page.replace("/old", "/new"));

        clean("--markdown --resume").succeeded();

        assertThat(root.resolve("out/p.md")).content().contains("/new");
    }

    @Test
    void filesOfTheRunBeforeTheInterruptedOneAreWrittenAgain() throws IOException {
        clean("").succeeded();
        Files.setLastModifiedTime(root.resolve("out/z.txt"), FileTime.fromMillis(1_000_000_000_000L));
        write("in/blank.html", "<html></html>");
        Run.interruptAtMessage(root, "blank.html", words("--any-topic"));
        write("out/a.txt", KEPT);

        clean("--any-topic --resume");

        assertThat(root.resolve("out/a.txt")).hasContent(KEPT);
        assertThat(root.resolve("out/z.txt")).hasContent(Samples.FOOTBALL);
    }

    @Test
    void aFolderOfAnEarlierReleaseIsResumedOnlyOnRequest() throws IOException {
        Files.createDirectory(root.resolve("out"));
        Files.setLastModifiedTime(write("out/a.txt", KEPT), FileTime.fromMillis(1_000_000_000_000L));

        var before = FolderState.of(root);
        Run refused = clean("--resume --any-topic");
        assertThat(refused.code()).isOne();
        assertThat(refused.err()).contains("no record of the model", "--anyway", "omit --resume");
        assertThat(FolderState.of(root)).isEqualTo(before);

        clean("--resume --any-topic --anyway").succeeded();
        assertThat(clean("--resume --any-topic").succeeded().err()).doesNotContain("no record");

        assertThat(root.resolve("out/a.txt")).hasContent(KEPT);
        assertThat(root.resolve("out/z.txt")).hasContent(Samples.FOOTBALL);
        assertThat(clean("--resume").err()).contains(REFUSAL);
    }

    /** Version 1.0.0 recorded its settings and checkpoints, but did not mark its results. */
    @ParameterizedTest
    @CsvSource({
        "out/.keep, '', true",
        "out/.parasift.settings, '', true",
        "out/.parasift.templates, --learn-templates, false",
        "log.jsonl.resume, --removed @/log.jsonl, false"
    })
    void theAdviceForUnmarkedResultsWorks(String note, String options, boolean mayKeep) throws IOException {
        Files.createDirectory(root.resolve("out"));
        write("out/a.txt", KEPT);
        write(note, note.endsWith(".resume") ? "parasift 1\nother\n1 0\n0\n" : "other 0");

        String advice = clean("--resume " + options).err();

        assertThat(advice).contains(EMPTY_FOLDER);
        assertThat(advice.contains("--anyway")).isEqualTo(mayKeep);
        if (mayKeep) {
            clean("--resume --anyway").succeeded();
            assertThat(root.resolve("out/a.txt")).hasContent(KEPT);
        }
        Files.move(root.resolve("out"), root.resolve("earlier"));
        clean(options).succeeded();
    }

    @Test
    void aNewRunInTheSameFolderIsAdvisedOnlyIfNoResultWasEdited() throws IOException {
        clean("").succeeded();
        write("out/notes.txt", KEPT);
        assertThat(clean("--resume --any-topic").err()).contains("omit --resume to write the files again");
        clean("--any-topic").succeeded();

        write("out/a.txt", KEPT);
        assertThat(clean("--resume").err()).contains(EMPTY_FOLDER);
    }

    @Test
    void resultsInASubfolderCountToo() throws IOException {
        Files.createDirectories(root.resolve("out/world"));
        write("out/world/a.txt", KEPT);
        assertThat(clean("--resume").err()).contains("no record of the model");
    }

    @Test
    void inputsAndUnrelatedFilesAreNoEarlierRun() throws IOException {
        write("run.log", "");
        Run.in(root, "", "clean", root.resolve("in"), "--out-dir", root, "--resume")
                .succeeded();
        assertThat(root.resolve("a.txt")).exists();
    }

    @Test
    void filesThatAreNamedAfterNoRecordAreNoEarlierRun() throws IOException {
        Files.createDirectory(root.resolve("out"));
        write("out/README.txt", KEPT);
        write("out/notes.txt", KEPT);
        clean("--resume").succeeded();
        assertThat(root.resolve("out/a.txt")).hasContent(Samples.TALKS);
        assertThat(root.resolve("out/notes.txt")).hasContent(KEPT);
    }

    @ParameterizedTest
    @CsvSource({"Readme.txt, 0", "notes.txt, 1"})
    void withAPipeOnlyDocumentationIsNoEarlierRun(String name, int code) throws IOException {
        Files.createDirectory(root.resolve("out"));
        write("out/" + name, KEPT);
        Run run = Run.in(root, Samples.TALKS, "clean", "-", "--out-dir", root.resolve("out"), "--resume");
        assertThat(run.code()).isEqualTo(code);
    }

    @Test
    void filesWithOtherSettingsAreKeptOnRequest() throws IOException {
        clean("").succeeded();
        write("out/a.txt", KEPT);
        Files.delete(root.resolve("out/z.txt"));

        clean("--resume --any-topic --anyway").succeeded();
        clean("--resume --any-topic").succeeded();

        assertThat(root.resolve("out/a.txt")).hasContent(KEPT);
        assertThat(root.resolve("out/z.txt")).hasContent(Samples.FOOTBALL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--resume --removed @/log.jsonl", "--resume --rejects @/rejects/"})
    void anywayIsAUsageErrorWhereItCannotApply(String options) {
        assertThat(clean("--anyway " + options).code()).isEqualTo(2);
    }

    @Test
    void aFolderWhoseFilesWereDeletedAcceptsAnyOptions() throws IOException {
        clean("").succeeded();
        Files.delete(root.resolve("out/a.txt"));
        Files.delete(root.resolve("out/z.txt"));
        clean("--resume --any-topic").succeeded();
    }

    @Test
    void theFolderHasOnlyTheResultsAndTheirList() throws IOException {
        assumeTrue(Files.getFileStore(root).supportsFileAttributeView("user"), "needs extended attributes");
        clean("").succeeded();
        assertThat(root.resolve("out").toFile().list())
                .containsExactlyInAnyOrder("a.txt", "z.txt", ".parasift.results");
    }

    @Test
    void settingsInAHiddenFileCountToo() throws IOException {
        clean("").succeeded();
        write("out/.parasift.settings", "other 0");
        assertThat(clean("--resume").err()).contains(REFUSAL);
    }

    private Run clean(String arguments) {
        return Run.in(root, "", (Object[]) words(arguments));
    }

    private String[] words(String arguments) {
        return Stream.of(("clean --threads=1 --out-dir @/out @/in " + arguments)
                        .strip()
                        .split(" ", -1))
                .map(word -> word.replace("@", root.toString()))
                .toArray(String[]::new);
    }

    private Path write(String name, String content) throws IOException {
        return Files.writeString(root.resolve(name), content);
    }
}
