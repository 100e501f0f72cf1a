package org.parasift.cli.command.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

class OverwriteTest {
    private static final String STORY =
            "Russian and Ukrainian negotiators met in Istanbul on Monday to discuss a ceasefire.";
    private static final String TEXT = STORY + "\nSubscribe to our newsletter\n";
    private final Path root;

    OverwriteTest(@TempDir Path root) throws IOException {
        this.root = root;
        String json = "{\"text\": \"" + TEXT.replace("\n", "\\n") + "\"}\n";
        Files.createDirectories(root.resolve("in"));
        for (String name : List.of("a.txt", "in/a.txt", "o.parasift.partial", "phrases")) {
            Files.writeString(root.resolve(name), TEXT);
        }
        for (String name : List.of("l.csv", "in/labels.csv", "m.metrics.json")) {
            Files.writeString(root.resolve(name), "label,text\na,\"" + TEXT + "\"\n");
        }
        Files.writeString(root.resolve("a.jsonl"), json);
        Files.writeString(root.resolve("broken.jsonl"), json + "{\"text\": \"cut\n");
        Files.writeString(root.resolve("wrapped.json"), "{\"total\": 2, \"articles\": [" + json + "," + json + "]}");
        Files.writeString(root.resolve("a.html"), "<html><body><p>" + STORY + "</p></body></html>");
        Files.createSymbolicLink(root.resolve("link"), root.resolve("l.csv"));
        Files.createSymbolicLink(root.resolve("dangling"), root.resolve("new"));
        Files.createLink(root.resolve("hard"), root.resolve("l.csv"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "train /l.csv -o /l.csv",
                "train /l.csv -o /in/../l.csv",
                "train /l.csv -o /missing/../l.csv",
                "train /l.csv -o /link",
                "train /link -o /hard",
                "train /in -o /in/labels.csv",
                "train /m.metrics.json -o /m.psm",
                "train /l.csv -o /m.psm --report /m.manifest.json",
                "train /l.csv --report /l.csv",
                "evaluate /l.csv --json /l.csv",
                "evaluate /l.csv --json /new --report /dangling",
                "tune /l.csv --min-kept 0.9 -o /l.csv",
                "adapt --unlabelled /a.txt -o /a.txt",
                "classify /a.txt -o /a.txt",
                "classify /in -o /in/a.txt",
                "classify /o.parasift.partial -o /o",
                "classify /a.txt -m /phrases -o /phrases",
                "explain /a.txt -o /a.txt",
                "clean /a.txt --removed /a.txt",
                "clean /a.txt -o /new --removed /./new",
                "clean /a.txt --drop-file /phrases -o /phrases",
                "clean /a.txt /a.html -o /a.txt",
                "clean /a.html -o /a.html",
                "clean /l.csv --to text -o /l.csv",
                "clean /broken.jsonl -o /broken.jsonl",
                "clean /wrapped.json --to jsonl -o /wrapped.json",
                "restore /a.txt --removed /a.jsonl -o /a.jsonl"
            })
    void aConflictIsRejectedBeforeAnythingIsWritten(String command) throws IOException {
        Map<Path, String> before = files();
        Run run = run(command);
        assertThat(run.err()).contains("would overwrite");
        assertThat(run.code()).isEqualTo(2);
        assertThat(files()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"/a.txt -o /a.txt, a.txt", "/a.jsonl -o /a.jsonl, a.jsonl", "/in --out-dir /in, in/a.txt"})
    void cleaningInPlaceWorks(String arguments, String file) {
        assertThat(run("clean " + arguments).code()).isZero();
        assertThat(root.resolve(file)).content().contains(STORY).doesNotContain("Subscribe");
    }

    @Test
    void anOutputFolderDoesNotReplaceAnotherInput() throws IOException {
        Files.writeString(root.resolve("more.jsonl"), "{\"id\": \"a\", \"text\": \"Another article\"}\n");
        Run run = run("clean /more.jsonl /in --out-dir /in --to text");
        assertThat(run.err()).contains("would overwrite the input");
        assertThat(run.code()).isEqualTo(1);
        assertThat(root.resolve("in/a.txt")).hasContent(STORY);
    }

    @Test
    void anEarlierOutputInTheInputFolderCanBeReplaced() {
        for (int i = 0; i < 2; i++) {
            assertThat(run("classify /in -o /in/out.csv").code()).isZero();
        }
    }

    private Run run(String command) {
        return Run.in(
                root,
                "",
                Stream.of(command.split(" "))
                        .map(word -> word.startsWith("/") ? root + word : word)
                        .toArray());
    }

    private Map<Path, String> files() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readString(file));
            }
        }
        return contents;
    }
}
