package org.parasift.cli.internal.folder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;

/** Resumes from the files that release 0.4.0 leaves when it is interrupted while cleaning a folder in place. */
class LegacyInPlaceRunTest {
    private static final String CLEANED = Samples.TALKS + "\n";
    private static final String ORIGINAL = CLEANED + Samples.TEASER + "\n";

    @TempDir
    Path root;

    private Path folder;

    @BeforeEach
    void writeArticles() throws IOException {
        folder = root.resolve("in");
        for (String name : List.of("a.txt", "b/c.txt", "z.txt")) {
            write(name, ORIGINAL);
        }
    }

    /** The finished file still has a teaser, which shows that it is not cleaned again. */
    @Test
    void aJournalListsTheFinishedFiles() throws IOException {
        write(".parasift.resume", "\n" + crc(ORIGINAL) + " a.txt\n" + crc(CLEANED) + " b/c.txt\n4f");
        write("b/c.txt.partial", "Russia and");

        assertThat(Run.in(root, "", (Object[]) clean("--resume")).err()).contains("did not record its model");
        assertThat(Run.in(root, "", (Object[]) clean("--resume", "--anyway")).code())
                .isZero();

        assertThat(folder.resolve("a.txt")).hasContent(ORIGINAL);
        assertThat(folder.resolve("b/c.txt")).hasContent(CLEANED);
        assertThat(folder.resolve("z.txt")).hasContent(CLEANED);
        assertNothingElseIsLeft();
    }

    /** The checkpoint of the log has not changed since that release, so this version writes it. */
    @Test
    void stagedFilesAreAppliedWithTheRest() throws IOException {
        Path blank = Files.createFile(folder.resolve("m-blank.txt"));
        String log = root.resolve("log.jsonl").toString();
        Run.interruptAtMessage(root, "m-blank.txt", clean("--removed", log));
        Files.move(folder.resolve(".parasift.pending"), root.resolve("unused"));
        assertThat(Run.in(root, "", (Object[]) clean("--removed", log, "--resume"))
                        .err())
                .contains("the files that the interrupted run staged are missing");
        write(".parasift.staged/a.txt", CLEANED);
        write(".parasift.staged/b/c.txt", CLEANED);
        write(".parasift.staged/z.txt.partial", "Russia and");
        Files.move(folder.resolve(".parasift.pending"), root.resolve("also unused"));

        Run run = Run.in(root, "", (Object[]) clean("--removed", log, "--resume"));

        assertThat(run.code()).as(run.err()).isZero();
        Files.delete(blank);
        assertAll(CLEANED);
        Run.in(root, "", "restore", folder, "--out-dir", folder, "--removed", log);
        assertAll(ORIGINAL);
    }

    /** That release wrote a copy of a Markdown file instead of staging it. */
    @Test
    void aFileThatWasNotStagedIsReported() throws IOException {
        write("b/d.md", ORIGINAL);
        write("m-blank.txt", "");
        String log = root.resolve("log.jsonl").toString();
        Run.interruptAtMessage(root, "m-blank.txt", clean("--removed", log));
        Files.move(folder.resolve(".parasift.pending"), root.resolve("unused"));
        write(".parasift.staged/a.txt", CLEANED);
        write(".parasift.staged/b/c.txt", CLEANED);

        assertThat(Run.in(root, "", (Object[]) clean("--removed", log, "--resume"))
                        .err())
                .contains("parasift: " + folder.resolve("b/d.md") + ": not cleaned in place by the interrupted run");
    }

    @Test
    void partlyAppliedFilesAreFinished() throws IOException {
        write("z.txt", CLEANED);
        write(".parasift.applying", "");
        write(".parasift.staged/a.txt", CLEANED);
        write(".parasift.staged/b/c.txt", CLEANED);
        write("b/c.txt.partial", "Russia and");

        assertThat(Run.in(root, "", (Object[]) clean()).err()).contains("only some of the files (add --resume)");
        assertThat(Run.in(root, "", (Object[]) clean("--resume")).code()).isZero();

        assertAll(CLEANED);
    }

    private void assertAll(String content) throws IOException {
        for (String name : List.of("a.txt", "b/c.txt", "z.txt")) {
            assertThat(folder.resolve(name)).hasContent(content);
        }
        assertNothingElseIsLeft();
    }

    private void assertNothingElseIsLeft() throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            assertThat(paths.map(path -> path.getFileName().toString()))
                    .containsExactlyInAnyOrder("in", "a.txt", "b", "c.txt", "z.txt");
        }
    }

    private String[] clean(String... options) {
        Stream<String> start =
                Stream.of("clean", folder.toString(), "--out-dir", folder.toString(), "--lenient", "--threads=1");
        return Stream.concat(start, Stream.of(options)).toArray(String[]::new);
    }

    private void write(String name, String content) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), content);
    }

    private static String crc(String content) {
        CRC32C sum = new CRC32C();
        sum.update(content.getBytes(UTF_8));
        return Long.toHexString(sum.getValue());
    }
}
