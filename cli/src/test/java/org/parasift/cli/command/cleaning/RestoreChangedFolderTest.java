package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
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

/** A file that was deleted or edited after cleaning does not make the rest of its folder unrestorable. */
class RestoreChangedFolderTest {
    private static final String STORY = "The minister told reporters on Tuesday that talks with Iran would go on.\n";
    private static final String PROMPT = "Sign up for our newsletter to get the latest news in your inbox.\n";

    @TempDir
    Path root;

    private Path news;
    private Path log;
    private Path emptied;

    @BeforeEach
    void writeArticles() throws IOException {
        news = root.resolve("news");
        log = root.resolve("log.jsonl");
        emptied = Files.writeString(Files.createDirectories(news.resolve("ads")).resolve("prompt.txt"), PROMPT);
        for (String name : List.of("1.txt", "2.txt", "3.txt", "4.txt")) {
            Files.writeString(news.resolve(name), STORY + PROMPT);
        }
    }

    @ParameterizedTest
    @CsvSource({"news, true", "again, true", "news, false"})
    void anEmptyResultThatWasDeletedIsRestored(String target, boolean checksums) throws IOException {
        cleanInPlace();
        if (!checksums) {
            Files.writeString(log, Files.readString(log).replace("crc32c", "unknown"));
        }
        assertThat(emptied).isEmptyFile();
        Files.delete(emptied);
        Files.delete(news.resolve("ads"));

        restoreInto(target).succeeded();

        assertThat(root.resolve(target).resolve("ads/prompt.txt")).content().isEqualTo(PROMPT);
        assertThat(root.resolve(target).resolve("1.txt")).content().isEqualTo(STORY + PROMPT);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aDeletedPrivateFileComesBackPrivate() throws IOException {
        Files.setPosixFilePermissions(emptied, PosixFilePermissions.fromString("rw-------"));
        cleanInPlace();
        Files.delete(emptied);

        restoreInto("news").succeeded();

        assertThat(Files.getPosixFilePermissions(emptied)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void inPlaceNothingChangesAndTheMessageNamesTheWayOut(boolean deleted) throws IOException {
        cleanInPlace();
        if (deleted) {
            Files.delete(news.resolve("2.txt"));
        } else {
            Files.writeString(news.resolve("2.txt"), STORY + "Checked.\n");
        }
        Map<String, FolderState.File> before = FolderState.of(news);

        Run run = restoreInto("news");

        assertThat(run.code()).isOne();
        assertThat(run.err()).contains("2.txt", "--out-dir with another folder restores the rest");
        assertThat(FolderState.of(news)).isEqualTo(before);
    }

    @Test
    void anotherFolderGetsTheFilesThatMatch() throws IOException {
        cleanInPlace();
        Files.writeString(news.resolve("2.txt"), STORY.replace("Iran", "Iraq"));
        Files.delete(news.resolve("3.txt"));
        Files.writeString(emptied, "Checked.\n");
        Path again = root.resolve("again");

        Run run = restoreInto("again");

        assertThat(run.code()).isOne();
        assertThat(run.err()).contains("2.txt does not match", "3.txt: no such file", "prompt.txt does not match");
        assertThat(FolderState.of(again)).containsOnlyKeys("1.txt", "4.txt");
        assertThat(again.resolve("1.txt")).content().isEqualTo(STORY + PROMPT);
        assertThat(again.resolve("4.txt")).content().isEqualTo(STORY + PROMPT);

        Files.writeString(news.resolve("2.txt"), STORY);
        Files.writeString(news.resolve("3.txt"), STORY);
        Files.delete(emptied);
        restoreInto("again").succeeded();
        assertThat(again.resolve("2.txt")).content().isEqualTo(STORY + PROMPT);
    }

    private void cleanInPlace() {
        Run.in(root, "", "clean", news, "--out-dir", news, "--any-topic", "--drop", "newsletter", "--removed", log)
                .succeeded();
    }

    private Run restoreInto(String folder) {
        return Run.in(root, "", "restore", news, "--removed", log, "--out-dir", root.resolve(folder));
    }
}
