package org.parasift.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;
import org.parasift.io.internal.output.ResultMarks;

/** A run replaces only the files that the user has named, and its own unedited results. */
class OwnFilesTest {
    private static final String OWN = "My own notes.";
    private static final String REFUSAL = "Parasift did not write";

    @TempDir
    Path root;

    @BeforeEach
    void writeArticles() throws IOException {
        Files.createDirectory(root.resolve("in"));
        Files.createDirectory(root.resolve("out"));
        write("in/a.txt", Samples.TALKS + "\n" + Samples.TEASER);
        write("in/b.txt", Samples.FOOTBALL);
    }

    @Test
    void aFileOfTheUserFailsOnlyItsRecord() throws IOException {
        Path own = write("out/b.txt", OWN);

        Run run = run("clean @/in --out-dir @/out");

        assertThat(run.code()).isOne();
        assertThat(run.err()).contains("b.txt: --out-dir would overwrite", REFUSAL);
        assertThat(own).hasContent(OWN);
        assertThat(root.resolve("out/a.txt")).hasContent(Samples.TALKS);
    }

    @Test
    void aResultIsReplacedUntilItIsEdited() throws IOException {
        run("clean @/in --out-dir @/out").succeeded();
        run("clean @/in --out-dir @/out --any-topic").succeeded();
        assertThat(root.resolve("out/b.txt")).hasContent(Samples.FOOTBALL);

        Path edited = write("out/b.txt", OWN);
        assertThat(run("clean @/in --out-dir @/out --any-topic").err()).contains(REFUSAL);
        assertThat(edited).hasContent(OWN);
    }

    @Test
    void aCopyOfAResultBecomesAResult() throws IOException {
        write("out/b.txt", Samples.FOOTBALL);
        run("clean @/in --out-dir @/out --any-topic").succeeded();
        run("clean @/in --out-dir @/out").succeeded();
        assertThat(root.resolve("out/b.txt")).isEmptyFile();
    }

    @Test
    void aCopyOfTheFolderCanBeUpdated() throws IOException {
        run("clean @/in --out-dir @/first").succeeded();
        try (Stream<Path> files = Files.list(root.resolve("first"))) {
            for (Path file : files.toList()) {
                Files.copy(file, root.resolve("out").resolve(file.getFileName())); // without extended attributes
            }
        }

        run("clean @/in --out-dir @/out --any-topic").succeeded();

        assertThat(root.resolve("out/b.txt")).hasContent(Samples.FOOTBALL);
    }

    @Test
    void aListStandsInForExtendedAttributes() throws IOException {
        write("out/b.txt", OWN);
        write("out/.parasift.results", "\nb.txt " + ResultMarks.of("0", OWN.getBytes(StandardCharsets.UTF_8)));
        run("clean @/in --out-dir @/out").succeeded();

        Files.delete(root.resolve("out/b.txt"));
        write("out/b.txt", "");
        run("clean @/in --out-dir @/out --any-topic").succeeded();

        assertThat(root.resolve("out/b.txt")).hasContent(Samples.FOOTBALL);
    }

    @Test
    void aFileThatWasCleanedInPlaceRemainsTheUsers() throws IOException {
        write("out/a.txt", Samples.FLAT_STORY + "\n" + Samples.TEASER);
        run("clean @/out --out-dir @/out").succeeded();
        assertThat(run("clean @/in --out-dir @/out").err()).contains(REFUSAL);
        assertThat(root.resolve("out/a.txt")).hasContent(Samples.FLAT_STORY);
    }

    @Test
    void restoreWritesNothingIfAFileOfTheUserIsInTheWay() throws IOException {
        run("clean @/in --out-dir @/clean --removed @/log").succeeded();
        String restore = "restore @/clean --out-dir @/out --removed @/log";
        Path own = write("out/b.txt", OWN);

        assertThat(run(restore).err()).contains(REFUSAL);
        assertThat(root.resolve("out").toFile().list()).containsExactly("b.txt");
        assertThat(own).hasContent(OWN);

        Files.delete(own);
        run(restore).succeeded();
        run(restore).succeeded();
        assertThat(own).hasContent(Samples.FOOTBALL);
    }

    @ParameterizedTest
    @CsvSource({"o.txt.partial, 0", "o.txt.resume, 1", ".o.txt.templates, 0"})
    void aFileThatIsNamedAfterTheOutputIsKept(String name, int code) throws IOException {
        Path own = write(name, OWN);
        assertThat(run("clean @/in -o @/o.txt").code()).isEqualTo(code);
        assertThat(own).hasContent(OWN);
    }

    @Test
    void aFileThatIsNamedAfterTheCommandIsReplacedUntilItIsEdited() throws IOException {
        String command = "classify @/in --to csv -o @/out/";
        run(command).succeeded();
        run(command).succeeded();
        Path edited = write("out/classify.csv", OWN);

        assertThat(run(command).err()).contains(REFUSAL);
        assertThat(edited).hasContent(OWN);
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
