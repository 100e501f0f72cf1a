package org.parasift.bench.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.bench.report.BenchException;

/** Tests the preparation of {@code bench release} on fake checkouts. */
@DisabledOnOs(OS.WINDOWS)
class VersionComparisonTest {
    private static final String A = "{\"text\": \"a\"}";
    private static final String B = "{\"text\": \"b\"}";

    @TempDir
    Path folder;

    @Test
    void shortFileIsRepeated() throws IOException {
        JsonLines records = JsonLines.read(write("in.jsonl", A + "\n\n" + B), "text", 5);
        assertThat(Files.readAllLines(records.write(folder.resolve("out"), 5))).containsExactly(A, B, A, B, A);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"''|in.jsonl: no records", "{}|in.jsonl:2: no field 'text'", "id,text|in.jsonl:2: invalid JSON"})
    void badInputIsNamed(String line, String message) throws IOException {
        Path file = write("in.jsonl", "\n" + line);
        assertThatThrownBy(() -> JsonLines.read(file, "text", 5))
                .isInstanceOf(BenchException.class)
                .hasMessageContaining(message);
    }

    @Test
    void pythonPackageGetsTheCurrentJar() throws IOException {
        write("old/python/src/parasift/__init__.py", "");
        write("old/python/src/parasift/parasift.jar", "stale");
        write("old/python/src/parasift/parasift.jar-1.jsa.new/jsa", "");
        write("old/cli/target/parasift.jar", "current");
        new Checkout(folder.resolve("old"), "old").installPythonPackage(folder.resolve("site"));
        assertThat(folder.resolve("site/parasift").toFile().list())
                .containsExactlyInAnyOrder("__init__.py", "parasift.jar");
        assertThat(folder.resolve("site/parasift/parasift.jar")).hasContent("current");
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void warmUpWaitsForTheClassArchive() throws Exception {
        String store = "t=${0%/*}/cli/target; mkdir -p $t/a.new; (sleep 1.5; mv $t/a.new $t/a.jsa) & cat $2";
        try (VersionComparison run =
                new VersionComparison(checkout("new", "cat $2"), checkout("old", store), message -> {})) {
            run.addArticles(write("in.jsonl", A), List.of(1, 2));
        }
        assertThat(folder.resolve("old/cli/target/a.jsa")).exists();
    }

    @Test
    void missingOutputFailsTheWarmUp() throws Exception {
        Path articles = write("in.jsonl", A);
        try (VersionComparison run =
                new VersionComparison(checkout("new", "cat $2"), checkout("old", "true"), message -> {})) {
            assertThatThrownBy(() -> run.addArticles(articles, List.of(1, 2)))
                    .hasMessageStartingWith("old printed 0 lines for 1 article");
        }
    }

    @Test
    void abandonedArchiveIsNamed() throws IOException {
        write("cache/deep/a.jsa.new/jsa", "");
        ClassArchives archives = new ClassArchives(List.of(folder.resolve("absent"), folder), Duration.ZERO);
        assertThatThrownBy(archives::await).hasMessageContaining("a.jsa.new: class archive unfinished");
    }

    private Checkout checkout(String name, String launcher) throws IOException {
        assertThat(write(name + "/parasift", "#!/bin/sh\n" + launcher).toFile().setExecutable(true))
                .isTrue();
        return new Checkout(folder.resolve(name), name);
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }
}
