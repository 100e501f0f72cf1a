package org.parasift.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.common.ShellWords;
import org.parasift.cli.testing.FolderState;
import org.parasift.cli.testing.Samples;

/** Every run in place leaves a log that undoes it, and no later run replaces that log. */
@DisabledOnOs(OS.WINDOWS)
class InPlaceLogTest {
    private static final String ARTICLE = Samples.TALKS + "\n" + Samples.TEASER + "\n";

    @TempDir
    Path root;

    @BeforeEach
    void writeArticles() throws IOException {
        Files.createDirectory(root.resolve("in"));
        write("in/a.txt", ARTICLE);
        write("in/b.txt", Samples.FOOTBALL);
        write("t.csv", Samples.csv());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@/in --out-dir @/in",
                "@/in -o @/in/ --markdown",
                "@/in/a.txt @/in/b.txt --out-dir @/in",
                "@/in --out-dir @/in --removed /dev/null",
                "@/in --out-dir @/in --removed -",
                "@/in --out-dir @/in --removed @/log.jsonl.gz",
                "@/in/b.txt -o @/in/b.txt",
                "@/t.csv -o @/t.csv --skip-off-topic",
                "@/t.csv -o @/t.csv --removed /dev/null",
                "@/t.csv -o @/t.csv --removed @/log.jsonl.xz"
            })
    void thePrintedCommandUndoesTheRun(String arguments) throws IOException {
        var before = FolderState.of(root);

        Run clean = run("clean " + arguments).succeeded();
        assertThat(root.resolve(arguments.contains("t.csv") ? "t.csv" : "in/b.txt"))
                .content()
                .doesNotContain("striker");
        undo(clean);

        assertThat(FolderState.of(root)).containsAllEntriesOf(before).hasSize(before.size() + 1);
    }

    @Test
    void eachRunGetsItsOwnLogWhichNoRunReads() throws IOException {
        Run first = run("clean @/in --out-dir @/in --any-topic").succeeded();
        Run second =
                run("clean @/in --out-dir @/in --any-topic --drop sanctions").succeeded();
        assertThat(second.err()).contains("2 articles", "in.parasift-2.removed").doesNotContain("skipped");

        undo(second);
        undo(first);

        assertThat(Files.readString(root.resolve("in/a.txt"))).isEqualTo(ARTICLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"@/in", "@/in/.", "@/in/../in/", "@/link"})
    void theLogLiesBesideTheFolderHoweverThatIsSpelled(String folder) throws IOException {
        Files.createSymbolicLink(root.resolve("link"), root.resolve("in"));

        run("clean " + folder + " --out-dir " + folder).succeeded();

        assertThat(root.resolve("in").toFile().list()).containsExactlyInAnyOrder("a.txt", "b.txt");
        assertThat(root.resolve("in.parasift.removed")).content().contains("striker");
    }

    @Test
    void theLogLiesInTheFolderIfItsParentIsNotWritable() throws IOException {
        Path folder = Files.createDirectories(root.resolve("locked/in"));
        write("locked/in/b.txt", Samples.FOOTBALL);
        assumeTrue(root.resolve("locked").toFile().setWritable(false) && !Files.isWritable(root.resolve("locked")));

        Run clean = run("clean @/locked/in --out-dir @/locked/in").succeeded();

        assertThat(clean.err()).contains(folder.resolve("in.parasift.removed") + " has the removed text");
        undo(clean);
        assertThat(folder.resolve("b.txt")).hasContent(Samples.FOOTBALL);
    }

    @Test
    void aRunOverTheParentDoesNotReadTheLog() {
        run("clean @/in --out-dir @/in").succeeded();

        for (String inputs : List.of("@", "@/in @/in.parasift.removed")) {
            Run later = run("clean " + inputs + " --any-topic --to text").succeeded();
            assertThat(later.out()).doesNotContain("striker");
            assertThat(later.err()).contains("2 articles");
        }
    }

    @Test
    void theHiddenLogOfAnEarlierReleaseIsStillRead() throws IOException {
        run("clean @/in --out-dir @/in").succeeded();
        Files.move(root.resolve("in.parasift.removed"), root.resolve("in/.parasift.removed.jsonl"));

        run("restore @/in --out-dir @/in --removed @/in/.parasift.removed.jsonl")
                .succeeded();

        assertThat(root.resolve("in/b.txt")).hasContent(Samples.FOOTBALL);
    }

    @Test
    void theCommandIsQuotedForTheShell() throws IOException {
        Path file = write("Ghana's deal.txt", ARTICLE);
        Path log = root.resolve("Ghana's deal.txt.parasift.removed");
        String expected = ShellWords.line(List.of("restore", "" + file, "-o", "" + file, "--removed", "" + log));
        assertThat(Run.in(root, "", "clean", file, "-o", file).err()).endsWith(expected + "\n");
    }

    @Test
    void aRunThatReplacesNoInputWritesNoLog() throws IOException {
        assertThat(run("clean @/t.csv --out-dir @").succeeded().err()).doesNotContain("to undo");
        assertThat(FolderState.of(root).keySet()).noneMatch(name -> name.contains("removed"));
    }

    @Test
    void aFileThatRestoreCouldNotGiveBackIsLeftAlone() throws IOException {
        write("in/a.txt", ARTICLE + "\0");
        var before = FolderState.of(root);

        Run run = run("clean @/in/a.txt -o @/in/a.txt --lenient");

        assertThat(run.code()).isOne();
        assertThat(run.err()).contains("a.txt:5: bytes that restore could not give back");
        assertThat(FolderState.of(root)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLinkDoesNotLeadTheRunOutOfItsFolder(boolean toFolder) throws IOException {
        Files.createDirectory(root.resolve("other"));
        Path outside = write("other/c.txt", Samples.FOOTBALL);
        Files.createSymbolicLink(
                root.resolve(toFolder ? "in/c" : "in/c.txt"), toFolder ? root.resolve("other") : outside);

        Run run = run("clean @/in --out-dir @/in");

        assertThat(run.code()).isOne();
        assertThat(run.err()).contains("a link leads to a file outside the folder");
        assertThat(outside).hasContent(Samples.FOOTBALL);
        assertThat(root.resolve("in/a.txt")).hasContent(Samples.TALKS);
    }

    @Test
    void aLinkInTheOutputFolderDoesNotLeadBackToTheInput() throws IOException {
        Files.createSymbolicLink(Files.createDirectory(root.resolve("out")).resolve("b.txt"), root.resolve("in/b.txt"));
        assertThat(run("clean @/in --out-dir @/out").code()).isOne();
        assertThat(root.resolve("in/b.txt")).hasContent(Samples.FOOTBALL);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clean @/t.csv -o @/out.csv --removed LOG",
                "clean @/t.csv -o @/t.csv --removed LOG",
                "clean @/t.csv -o LOG",
                "clean @/t.csv -o @/out.csv --rejects LOG",
                "clean @/t.csv -o @/out.csv --report LOG",
                "classify @/t.csv -o LOG",
                "predict @/t.csv -o LOG",
                "tokenize @/t.csv -o LOG",
                "templates @/t.csv -o LOG"
            })
    void noOtherRunReplacesTheLogOrACopyOfIt(String command) throws IOException {
        run("clean @/in --out-dir @/in --removed @/log").succeeded();
        try (OutputStream copy = new GZIPOutputStream(Files.newOutputStream(root.resolve("copy")))) {
            Files.copy(root.resolve("log"), copy);
        }
        var before = FolderState.of(root);

        for (String log : List.of("@/log", "@/copy")) {
            Run run = run(command.replace("LOG", log));
            assertThat(run.code()).as(run.err()).isEqualTo(2);
            assertThat(run.err()).contains("only copy");
        }
        assertThat(FolderState.of(root)).isEqualTo(before);
    }

    @Test
    void theLogOfAnOrdinaryRunIsReplaced() {
        run("clean @/t.csv -o @/out.csv --removed @/log").succeeded();
        run("clean @/in -o @/out.txt --removed @/log").succeeded();
        assertThat(root.toFile().list()).containsExactlyInAnyOrder("in", "t.csv", "out.csv", "out.txt", "log");
    }

    @Test
    void aLogOfAnEarlierReleaseIsNeverLost() throws IOException {
        String line = "{\"id\": \"a\", \"kept\": 0, \"original\": 2, \"spans\": [{\"start\": 0, \"text\": \"Hi\"}]}\n";
        write("file.log", line);
        write("folder.log", line.replace("]}\n", "], \"crc32c\": [0, 1]}\n"));

        assertThat(run("clean @/t.csv --removed @/folder.log").code()).isEqualTo(2);
        assertThat(run("clean @/t.csv -o @/file.log").code()).isEqualTo(2);
        assertThat(run("clean @/t.csv --removed @/file.log").succeeded().err()).contains("kept the earlier");
        assertThat(root.resolve("file-2.log")).hasContent(line);
    }

    private void undo(Run clean) {
        String command =
                clean.err().substring(clean.err().lastIndexOf(" restore ")).strip();
        run(command).succeeded();
    }

    private Run run(String command) {
        return Run.in(
                root,
                "",
                Stream.of(command.split(" ", -1))
                        .map(word -> word.replace("@", root.toString()))
                        .toArray());
    }

    private Path write(String name, String content) throws IOException {
        return Files.writeString(root.resolve(name), content);
    }
}
