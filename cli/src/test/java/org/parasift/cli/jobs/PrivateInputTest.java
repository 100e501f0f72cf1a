package org.parasift.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.FolderState;
import org.parasift.cli.testing.Samples;
import org.parasift.train.Training;

/** Results, models, logs, rejects, reports and checkpoints are no more readable than their input. */
@DisabledOnOs(OS.WINDOWS)
class PrivateInputTest {
    private static final String PRIVATE = "rw-------";

    @TempDir
    Path root;

    @BeforeEach
    void writeArticles() throws IOException {
        Files.createDirectories(root.resolve("in/sub"));
        Files.writeString(root.resolve("in/a.txt"), Samples.TALKS + "\n" + Samples.TEASER);
        Files.writeString(root.resolve("in/sub/b.txt"), Samples.FOOTBALL);
        Files.writeString(root.resolve("in/.hidden"), "");
        assumeTrue(mode("in/a.txt").equals("rw-r--r--"), "needs the umask 022");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            in/sub/b.txt, rw-------, @/in --out-dir @/in,               rw-------
            in/sub/b.txt, r--------, @/in --out-dir @/out,              rw-------
            in/sub/b.txt, rw-------, @/in/sub/b.txt -o @/in/sub/b.txt,  rw-------
            in/sub/b.txt, rw-r-----, @/in/a.txt @/in/sub/b.txt,         rw-r-----
            in/sub,       rwx------, @/in -o @/out.jsonl,               rw-------
            in,           rwxr-x---, @/in/sub/b.txt,                    rw-r-----
            in/a.txt,     rw-------, @/in/sub,                          rw-r--r--
            in/.hidden,   rw-------, @/in,                              rw-r--r--
            .,            rwx------, @/in,                              rw-r--r--
            """)
    void theyAreAsPrivateAsTheInput(String changed, String mode, String arguments, String expected) throws IOException {
        chmod(changed, mode);
        Run.in(root, "", (Object[]) clean(arguments + " --removed @/log.gz --rejects @/r/ --report @/new/page.html"))
                .succeeded();

        List<FolderState.File> rejects =
                List.copyOf(FolderState.of(root.resolve("r")).values());
        assertThat(rejects).extracting(FolderState.File::permissions).containsExactly(expected);
        assertThat(List.of(mode("log.gz"), mode("new/page.html"))).containsOnly(expected);
    }

    @Test
    void filesOfAnEarlierRunAreClosedToOthers() throws IOException {
        Object[] command = clean("@/in --removed @/log --rejects @/r.jsonl --report @/page.html");
        Run.in(root, "", command).succeeded();
        chmod("in/a.txt", PRIVATE);
        Run.in(root, "", command).succeeded();
        assertThat(List.of(mode("log"), mode("r.jsonl"), mode("page.html"))).containsOnly(PRIVATE);
    }

    @Test
    void anInterruptedRunLeavesNothingReadable() throws IOException {
        chmod("in/a.txt", PRIVATE);
        Files.writeString(root.resolve("in/blank.html"), "<html></html>");
        Run.interruptAtMessage(
                root, "blank.html", clean("@/in -o @/out --learn-templates --removed @/log --rejects @/r.jsonl"));
        for (String name :
                List.of("log.parasift.partial", "r.jsonl.parasift.partial", "out.resume", ".parasift.out.templates")) {
            assertThat(mode(name)).as(name).isEqualTo(PRIVATE);
        }
    }

    @Test
    void theReportOfAnEvaluationIsPrivateToo() throws IOException {
        Path data = Files.writeString(root.resolve("d.csv"), "text,label\nTalks go on.,on-topic\nRead more,spam\n");
        chmod("d.csv", PRIVATE);
        Run.in(root, "", "evaluate", data, "--report", root.resolve("page.html"))
                .succeeded();
        assertThat(mode("page.html")).isEqualTo(PRIVATE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clean @/in -o @/out/clean.txt",
                "clean @/in --out-dir @/out",
                "classify @/in -o @/out/rows.csv.gz",
                "predict @/in -o @/out/",
                "tokenize @/in -o @/out/tokens.txt",
                "explain @/in/a.txt -o @/out/why.txt",
                "templates @/in -o @/out/templates.csv",
                "evaluate @/d.csv --json @/out/new/scores.json",
                "agree @/d.csv @/d.csv -o @/out/both.csv"
            })
    void everyResultIsPrivate(String command) throws IOException {
        Files.copy(Run.SEEDS.resolve("labels.csv"), root.resolve("d.csv"));
        Files.createDirectory(root.resolve("out"));
        chmod("d.csv", PRIVATE);
        chmod("in/a.txt", PRIVATE);
        Run.in(root, "", (Object[]) words(command)).succeeded();
        assertThat(modesIn("out")).containsOnly(PRIVATE);
    }

    @Test
    void aModelIsAsPrivateAsItsTrainingData() throws IOException {
        Path data = Files.copy(Run.PROJECT.resolve("docs/examples/sections.csv"), root.resolve("d.csv"));
        chmod("d.csv", PRIVATE);
        Run.in(root, "", (Object[]) words("train @/d.csv --trainer logistic -o @/out/command.psm"))
                .succeeded();
        Training.of(data).run().save(root.resolve("out/library.psm"));
        assertThat(modesIn("out")).hasSize(6).containsOnly(PRIVATE);
    }

    @Test
    void resultsOfAnEarlierRunAreClosedToOthers() throws IOException {
        Object[] command = clean("@/in --out-dir @/out");
        Run.in(root, "", command).succeeded();
        assertThat(modesIn("out")).containsOnly("rw-r--r--");
        chmod("in/a.txt", PRIVATE);
        Run.in(root, "", command).succeeded();
        assertThat(modesIn("out")).containsOnly(PRIVATE);
    }

    @Test
    void filesThatAreChangedInPlaceKeepTheirModesButCopiesAndNewFilesArePrivate() throws IOException {
        Files.writeString(root.resolve("in/page.html"), "<html><body><p>" + Samples.TALKS + "</p></body></html>");
        chmod("in/sub/b.txt", PRIVATE);
        Run.in(root, "", (Object[]) clean("@/in --out-dir @/in --removed @/log"))
                .succeeded();
        assertThat(List.of(mode("in/a.txt"), mode("in/page.txt"))).containsExactly("rw-r--r--", PRIVATE);

        chmod("in/sub/b.txt", "rw-r--r--");
        chmod("in/page.txt", "rw-r--r--");
        Run.in(root, "", (Object[]) words("restore @/in --removed @/log --out-dir @/again"))
                .succeeded();
        assertThat(modesIn("again")).as("as private as the log").containsOnly(PRIVATE);
        Run.in(root, "", (Object[]) words("restore @/in --removed @/log --out-dir @/in"))
                .succeeded();
        assertThat(mode("in/a.txt")).isEqualTo("rw-r--r--");
    }

    private List<String> modesIn(String folder) throws IOException {
        return FolderState.of(root.resolve(folder)).values().stream()
                .map(FolderState.File::permissions)
                .toList();
    }

    private String[] clean(String arguments) {
        return words("clean --threads=1 " + arguments);
    }

    private String[] words(String command) {
        return Stream.of(command.split(" ", -1))
                .map(word -> word.replace("@", root.toString()))
                .toArray(String[]::new);
    }

    private void chmod(String name, String mode) throws IOException {
        Files.setPosixFilePermissions(root.resolve(name), PosixFilePermissions.fromString(mode));
    }

    private String mode(String name) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve(name)));
    }
}
