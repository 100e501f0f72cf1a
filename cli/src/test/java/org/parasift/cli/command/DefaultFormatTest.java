package org.parasift.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;

/** Tables and JSON keep their format unless {@code --to} or a suffix selects another. */
class DefaultFormatTest {
    private static final String TEXT = "Peru and Ecuador reopened their border on Monday after talks in Lima.";
    private static final String OBJECT = "{\"url\": \"https://news.example/1\", \"text\": \"" + TEXT + "\"}";
    private static final String CSV = "url,text\nhttps://news.example/1," + TEXT + "\n";

    @TempDir
    Path root;

    private Path table;

    @BeforeEach
    void writeTable() throws IOException {
        table = Files.writeString(root.resolve("table.csv"), CSV);
    }

    static Stream<Arguments> inputs() {
        return Stream.of(
                Arguments.of("in.csv", CSV, "csv"),
                Arguments.of("in.csv", CSV.replace(',', ';'), "csv"),
                Arguments.of("in.txt", CSV, "csv"),
                Arguments.of("in.tsv", CSV.replace(',', '\t'), "tsv"),
                Arguments.of("in.jsonl", OBJECT + "\n" + OBJECT.replace("/1", "/2") + "\n", "jsonl"),
                Arguments.of("in.json", OBJECT + "\n", "jsonl"),
                Arguments.of("in.json", "[\n" + OBJECT + "\n]\n", "json"),
                Arguments.of("in.json", "{\"articles\": [" + OBJECT + "]}\n", "json"));
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void aFileAndAPipeKeepTheirFormat(String name, String content, String format) throws IOException {
        Path file = Files.writeString(root.resolve(name), content);
        for (String command : new String[] {"clean", "predict"}) {
            for (Object input : new Object[] {file, "-"}) {
                assertThat(Run.in(root, content, command, input).succeeded().out())
                        .contains("https://news.example/1", TEXT)
                        .isEqualTo(Run.in(root, content, command, input, "--to", format)
                                .out());
            }
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aNamedPipeIsReadFromItsFirstByte() throws IOException, InterruptedException {
        String pipe = root.resolve("pipe").toString();
        assertThat(new ProcessBuilder("mkfifo", pipe).start().waitFor()).isZero();
        Process writer = new ProcessBuilder("sh", "-c", "cat \"$0\" >\"$1\"", table.toString(), pipe).start();
        assertThat(Run.in(root, "", "clean", pipe).succeeded().out()).isEqualTo(CSV);
        assertThat(writer.waitFor()).isZero();
    }

    @Test
    void onlyAKnownSuffixChangesTheFormat() {
        Run.in(root, "", "clean", table, "-o", root.resolve("out.dat")).succeeded();
        assertThat(root.resolve("out.dat")).hasContent(CSV);
        Run.in(root, "", "clean", table, "-o", root.resolve("out.txt")).succeeded();
        assertThat(root.resolve("out.txt")).hasContent(TEXT);
    }

    @Test
    void aTableThatIsNamedLikeATextIsAnnounced() throws IOException {
        Path misnamed = Files.writeString(root.resolve("table.txt"), CSV);
        assertThat(Run.in(root, "", "clean", misnamed).err()).contains("table.txt is a table, and so is the output");
        assertThat(Run.in(root, "", "clean", table).err()).doesNotContain("--to text");
    }

    @Test
    void aFolderOfJsonFilesGivesJsonLines() throws IOException {
        Path folder = Files.createDirectory(root.resolve("news"));
        Files.writeString(folder.resolve("a.json"), OBJECT);
        Files.writeString(folder.resolve("b.json"), OBJECT);
        assertThat(Run.in(root, "", "clean", folder).succeeded().out().lines())
                .hasSize(2)
                .allMatch(line -> line.startsWith("{\"url\""));
    }

    @Test
    void cleanAsksForTheFormatOfMixedInputs() throws IOException {
        Path article = Files.writeString(root.resolve("article.txt"), TEXT);
        Run run = Run.in(root, "", "clean", article, table);
        assertThat(run.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("article.txt is text", "table.csv is a table", "--to jsonl");
        assertThat(Run.in(root, "", "predict", article, table).succeeded().out())
                .contains("parasift_label", "https://news.example/1");
    }
}
