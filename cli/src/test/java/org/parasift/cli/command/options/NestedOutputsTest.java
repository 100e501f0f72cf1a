package org.parasift.cli.command.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** Outputs inside an input folder are not read again, and the user's files there are neither skipped nor replaced. */
class NestedOutputsTest {
    private static final String STORY =
            "Russian and Ukrainian negotiators met in Istanbul on Monday to discuss a ceasefire.\n";
    private static final String RECIPE = """
            Whisk the eggs with the sugar, and fold in the flour and the melted butter.
            Bake the cake for forty minutes, and serve it with whipped cream and strawberries.
            """;

    private final Path root;

    NestedOutputsTest(@TempDir Path root) throws IOException {
        this.root = root;
        Files.createDirectory(root.resolve("in"));
        Files.writeString(root.resolve("in/a.txt"), STORY + "Subscribe to our newsletter\n");
        Files.writeString(root.resolve("in/cake.txt"), RECIPE);
        Files.createSymbolicLink(root.resolve("link"), root.resolve("in"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clean /in --out-dir /in/clean",
                "clean /in --out-dir /in/clean --resume",
                "clean /link --out-dir /in/../in/new/clean",
                "clean /in/. -o /link/clean/",
                "clean /in -o /in/all.jsonl",
                "clean /in -o /in/all.txt --removed /in/log.jsonl --report /in/report.html",
                "clean /in -o /out.txt --rejects /in/rejects/",
                "classify /in -o /in/all.jsonl.gz",
                "classify /in --to jsonl -o /in/results/",
                "predict /in -o /in/all.jsonl",
                "explain /in -o /in/why.txt",
                "tokenize /in -o /in/tokens.txt"
            })
    void aRepeatedRunGivesTheSameFiles(String command) throws IOException {
        assertThat(run(command).succeeded().err()).doesNotContain("skipped", "as input");
        Map<Path, Long> first = files();
        for (int i = 0; i < 2; i++) {
            assertThat(run(command).succeeded().err()).contains("of an earlier run, not read as input");
            assertThat(files()).isEqualTo(first);
        }
    }

    @Test
    void aSubfolderWithTheUsersFilesStaysAnInput() throws IOException {
        Path own = Files.writeString(
                Files.createDirectory(root.resolve("in/old")).resolve("a.txt"), "An older article.\n");
        for (int i = 0; i < 2; i++) {
            Run run = run("clean /in --out-dir /in/old");
            assertThat(run.code()).isEqualTo(1);
            assertThat(run.err()).contains("its files are read as input too", "would overwrite the input");
            assertThat(own).hasContent("An older article.");
        }
    }

    @Test
    void anEditedResultIsTheUsersFile() throws IOException {
        run("clean /in -o /in/all.txt").succeeded();
        Files.writeString(root.resolve("in/all.txt"), "My note\n", StandardOpenOption.APPEND);
        assertThat(run("clean /in -o /in/all.txt").err()).contains("would overwrite the input");
        assertThat(root.resolve("in/all.txt")).content().endsWith("My note\n");
    }

    @Test
    void aFolderWithAnEditedResultIsTheUsers() throws IOException {
        run("clean /in --out-dir /in/clean").succeeded();
        Path own = Files.writeString(root.resolve("in/clean/a.txt"), "My correction\n");
        assertThat(run("clean /in --out-dir /in/clean").err()).contains("would overwrite the input");
        assertThat(own).hasContent("My correction");
    }

    @Test
    void anotherCommandOrOptionDoesNotReplaceAResult() throws IOException {
        run("clean /in -o /in/all.jsonl").succeeded();
        String cleaned = Files.readString(root.resolve("in/all.jsonl"));
        assertThat(run("classify /in -o /in/all.jsonl").code()).isEqualTo(2);
        assertThat(run("clean /in --removed /in/all.jsonl").code()).isEqualTo(2);
        assertThat(root.resolve("in/all.jsonl")).content().isEqualTo(cleaned);
    }

    @Test
    void aResultIsAnInputIfItIsNamedOrTheOutputIsAnother() {
        run("tokenize /in -o /in/tokens.txt").succeeded();
        assertThat(run("tokenize /in /in/tokens.txt -o /in/tokens.txt").code()).isEqualTo(2);
        assertThat(run("tokenize /in --to csv").succeeded().out()).contains("\ntokens,0,");
    }

    private Run run(String command) {
        return Run.in(
                root,
                "",
                Stream.of(command.split(" "))
                        .map(word -> word.startsWith("/") ? root + word : word)
                        .toArray());
    }

    /** Returns the size of every file that is not hidden. */
    private Map<Path, Long> files() throws IOException {
        Map<Path, Long> sizes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.toFile().getName().startsWith(".")) {
                    sizes.put(file, Files.size(file));
                }
            }
        }
        return sizes;
    }
}
