package org.parasift.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** The columns of standard input and named pipes are chosen by their values, once the output is locked. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StreamColumnsTest {
    private static final String SENTENCE = "The minister signed treaty number ROW on Monday.";

    @TempDir
    Path root;

    @ParameterizedTest
    @ValueSource(strings = {"story,remarks", "story,sentence", "text,story"})
    void aNamedPipeIsReadLikeStandardInput(String header) throws Exception {
        String table = table(header, "ROW," + SENTENCE, 10);
        Run expected = Run.in(root, table, "predict", "-", "--from", "csv").succeeded();
        Run piped = throughPipes(List.of(table), "predict", "--from", "csv");
        assertThat(piped.out()).isEqualTo(expected.out());
        assertThat(piped.err().replace(root.resolve("pipe0").toString(), "standard input"))
                .isEqualTo(expected.err())
                .containsOnlyOnce("holds numbers");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text,story", "text,remarks", "story,remarks"})
    void aPipeGetsTheColumnOfAFile(String header) throws IOException {
        String table = table(header, "ROW," + SENTENCE, 10);
        Path file = Files.writeString(root.resolve("in.csv"), table);
        InputStream slow = new FilterInputStream(new ByteArrayInputStream(table.getBytes(UTF_8))) {
            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                return super.read(into, from, Math.min(length, 8));
            }

            @Override
            public int available() {
                return 0;
            }
        };
        Run piped =
                Run.in(root, slow, "clean", "-", "--from", "csv", "--any-topic").succeeded();
        assertThat(piped.out()).isEqualTo(table);
        assertThat(Run.in(root, "", "clean", file, "--any-topic").out()).isEqualTo(table);
    }

    @Test
    void aPipeFailsIfLaterRowsContradictItsFirst() {
        Run run = Run.in(root, table("text,headline", "ROW," + SENTENCE, 10), "predict", "-", "--from", "csv");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("the texts are in 'headline'", "--text-column");
    }

    @Test
    void filesThatNeedDifferentColumnsEachGetTheirOwn() throws IOException {
        Path first = Files.writeString(root.resolve("a.csv"), table("text,story", "ROW," + SENTENCE, 6));
        Path second = Files.writeString(root.resolve("b.csv"), table("text,story", SENTENCE + ",ROW", 6));
        assertThat(Run.in(root, "", "classify", first, second)
                        .succeeded()
                        .out()
                        .lines()
                        .skip(1))
                .hasSize(12)
                .allMatch(line -> line.contains("The minister signed"));
    }

    /** Each table is larger than a pipe's buffer and than the examined start. */
    @Test
    void oneWriterCanFillSeveralPipesInTurn() throws Exception {
        String padding = "," + "x".repeat(4000);
        List<String> tables = List.of(
                table("story,sentence,other", "ROW," + SENTENCE + padding, 300),
                table("story,sentence,other", SENTENCE + ",ROW" + padding, 300));
        Run run = throughPipes(tables, "classify", "--from", "csv");
        assertThat(run.out().lines().skip(1)).hasSize(600).allMatch(line -> line.contains("The minister signed"));
        assertThat(run.err())
                .contains("pipe0: the text is read from 'sentence', because 'story' holds numbers (see")
                .contains("pipe1: the text is read from 'story'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"classify", "clean", "predict", "explain", "templates"})
    void theOutputIsLockedBeforeAnyInputIsAwaited(String command) {
        Path out = root.resolve("out.csv");
        List<Run> rivals = new ArrayList<>();
        InputStream in = new FilterInputStream(
                new ByteArrayInputStream(table("text", SENTENCE, 2).getBytes(UTF_8))) {
            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                if (rivals.isEmpty()) {
                    rivals.add(Run.in(root, "Follow us", "classify", "-", "-o", out));
                }
                return super.read(into, from, length);
            }
        };
        Run.in(root, in, command, "-", "--from", "csv", "-o", out).succeeded();
        assertThat(rivals.get(0).err()).contains("another run is writing it");
    }

    @Test
    void twoReadingsOfStandardInputReportTheColumnOnce() {
        String table = table("story,sentence", "ROW," + SENTENCE, 10);
        Run run = Run.in(root, table, "clean", "-", "--from", "csv", "--learn-templates", "--any-topic");
        assertThat(run.succeeded().err()).containsOnlyOnce("the text is read from 'sentence'");
        assertThat(run.out()).contains("The minister signed");
    }

    @Test
    void aRunIsResumedOnlyWithTheSameColumn() throws IOException {
        String table = table("story,sentence", "ROW," + SENTENCE, 10);
        Path out = root.resolve("out.csv");
        Object[] command = {"classify", "-", "--from", "csv", "--strict", "--resume", "-o", out};
        assertThat(Run.in(root, table + "1,2,3\n", command).code()).isEqualTo(1);

        Run other = Run.in(root, table("story,sentence", SENTENCE + ",ROW", 20), command);
        assertThat(other.err()).contains("cannot resume");
        Run.in(root, table + "11,The talks go on.\n", command).succeeded();
        assertThat(Files.readAllLines(out)).hasSize(12);
    }

    @Test
    void aLateFileOfAFolderGetsItsOwnColumn() throws IOException {
        Path folder = Files.createDirectory(root.resolve("in"));
        for (int i = 10; i < 40; i++) {
            Files.writeString(folder.resolve(i + ".csv"), table("story", SENTENCE, 1));
        }
        Files.writeString(folder.resolve("last.csv"), table("story,headline", "ROW," + SENTENCE, 10));
        assertThat(Run.in(root, "", "classify", folder, "--from", "csv")
                        .succeeded()
                        .err())
                .contains("last.csv: the text is read from 'headline'");
    }

    @Test
    void unlabelledArticlesAreExaminedToo() throws IOException {
        Path file = Files.writeString(root.resolve("a.csv"), table("story,headline", "ROW," + SENTENCE, 6));
        Run run = Run.in(root, "", "adapt", "--unlabelled", file, "-o", root.resolve("a.psm"));
        assertThat(run.err()).containsOnlyOnce("the text is read from 'headline'");
    }

    private Run throughPipes(List<String> tables, String... command) throws Exception {
        List<String> words = new ArrayList<>(List.of(command));
        StringBuilder script = new StringBuilder();
        for (int i = 0; i < tables.size(); i++) {
            String pipe = root.resolve("pipe" + i).toString();
            assertThat(new ProcessBuilder("mkfifo", pipe).start().waitFor()).isZero();
            Files.writeString(root.resolve("table" + i), tables.get(i));
            script.append("cat table" + i + " > pipe" + i + "\n");
            words.add(pipe);
        }
        Process writer = new ProcessBuilder("sh", "-ec", script.toString())
                .directory(root.toFile())
                .start();
        try {
            Run run = Run.in(root, "", words.toArray()).succeeded();
            assertThat(writer.waitFor()).isZero();
            return run;
        } finally {
            writer.destroy();
        }
    }

    private static String table(String header, String row, int rows) {
        return IntStream.rangeClosed(1, rows)
                .mapToObj(i -> row.replace("ROW", Integer.toString(i)) + "\n")
                .collect(Collectors.joining("", header + "\n", ""));
    }
}
