package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program as people start it: the launcher, from another folder whose name has spaces. */
@Tag("slow")
class ParasiftIT {
    private static final Map<String, Integer> EXIT_CODES = Map.of("-INT", 130, "-KILL", 137, "-TERM", 143);

    private static final Path LAUNCHER = Run.PROJECT.resolve("parasift").toAbsolutePath();

    @TempDir
    static Path folder;

    private static Path here;

    @BeforeAll
    static void train() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/bin/sh")), "needs a POSIX shell");
        here = Files.createDirectories(folder.resolve("über all/my files"));
        Run run = launch(Map.of(), "train", Run.SEEDS.toAbsolutePath().toString());
        // The memory tests need a model that fits a very small heap.
        assertThat(launch(Map.of(), "train", "--recipe", "articles", "-o", "linear.psm")
                        .code())
                .isZero();
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out()).contains("5 articles, 99 paragraphs", "\ngain  ");
        assertThat(run.err()).doesNotContain("INFO", "WARNING");
    }

    @Test
    void classifiesAndCleansInAnyLocaleWithAnyName() throws Exception {
        Path article = here.resolve("Ärger im Golf.txt");
        Files.writeString(
                article,
                "Kyjiw: Präsident Selenskyj sagte ‘no’.\n\nRead more: 10 best phones –\n",
                StandardCharsets.UTF_8);
        for (String locale : new String[] {"C", "POSIX", "de_DE.ISO-8859-1", "C.UTF-8"}) {
            Run run = launch(Map.of("LC_ALL", locale), "classify", "-m", "model/parasift.psm", "Ärger im Golf.txt");
            assertThat(run.code()).as(run.err()).isZero();
            assertThat(run.lines()).hasSize(4);
            assertThat(run.lines()[1])
                    .startsWith("Ärger im Golf,0,0,")
                    .contains(",Kyjiw: Präsident Selenskyj sagte ‘no’.,");
        }
    }

    @Test
    void aClosedPipeEndsQuietly() throws Exception {
        Path many = Files.createDirectories(here.resolve("many"));
        String text = Files.readString(Run.SEEDS.resolve("000_e9ef81e98f718a95.txt"));
        for (int i = 0; i < 200; i++) {
            Files.writeString(many.resolve(i + ".txt"), text);
        }
        Run run = shell("'" + LAUNCHER + "' classify -m model/parasift.psm many | head -n 2");
        assertThat(run.err()).isEmpty();
        assertThat(run.lines()).hasSize(3);
    }

    /** The whole of a file that grows; then the signal. */
    private static void until(Path file, Process process) throws Exception {
        for (int i = 0; i < 600 && process.isAlive() && (!Files.exists(file) || Files.size(file) == 0); i++) {
            Thread.sleep(100);
        }
        assertThat(file).as("in time, before the process ended").exists();
    }

    private static String record(int i) {
        return "{\"id\":\"" + i + "\",\"text\":\"The talks of day " + i + " go on.\\nFollow us on Twitter\"}\n";
    }

    private static String records(int count) {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < count; i++) {
            lines.append(record(i));
        }
        return lines.toString();
    }

    /** Feeds records until the run has noted how far it is. */
    private static void feed(Process process, Path note) throws Exception {
        OutputStream in = process.getOutputStream();
        for (int i = 0; i < 600 && !Files.exists(note); i++) {
            in.write(record(i).getBytes(StandardCharsets.UTF_8));
            in.flush();
            Thread.sleep(50);
        }
        assertThat(note).exists();
    }

    @Test
    void ctrlCEndsWithWholeRecords() throws Exception {
        Path many = here.resolve("many.jsonl");
        Files.writeString(many, records(200_000));
        Path out = here.resolve("interrupted.csv");
        Process process = start(out, "classify", many.toString());
        until(out, process);
        String signal = interruption();
        new ProcessBuilder("kill", signal, Long.toString(process.pid())).start().waitFor();
        assertThat(process.waitFor()).isEqualTo(EXIT_CODES.get(signal));
        String written = Files.readString(out);
        assertThat(written).endsWith("\n");
        List<String> lines = written.lines().toList();
        assertThat(lines.size()).isBetween(3, 400_000);
        assertThat(lines.getLast()).matches("\\d+,[01],\\d+,\\d+,[a-z-]+,[01]\\.\\d{6},[A-Z]+,.*");
    }

    /** What Ctrl-C sends; or, as what a build in the background starts ignores that, what ends a process in the same way. */
    private static String interruption() throws Exception {
        boolean heeded =
                new ProcessBuilder("sh", "-c", "kill -INT $$; exit 7").start().waitFor() != 7;
        return heeded ? "-INT" : "-TERM";
    }

    @Test
    void killedAndInterruptedRunsContinue() throws Exception {
        Path input = here.resolve("records.jsonl");
        Files.writeString(input, records(700));
        Path whole = here.resolve("whole.csv");
        String[] command = {"classify", "-", "--from", "jsonl", "-o"};
        assertThat(shell("'" + LAUNCHER + "' classify - --from jsonl -o '" + whole + "' < '" + input + "'")
                        .code())
                .isZero();
        for (String signal : List.of("-KILL", interruption())) {
            Path out = here.resolve("continued" + signal + ".csv");
            Path note = here.resolve("continued" + signal + ".csv.resume");
            Process process = start(
                    here.resolve("nothing"), command[0], command[1], command[2], command[3], command[4], out + "");
            feed(process, note);
            new ProcessBuilder("kill", signal, Long.toString(process.pid()))
                    .start()
                    .waitFor();
            assertThat(process.waitFor()).isEqualTo(EXIT_CODES.get(signal));
            assertThat(out).doesNotExist();
            Run resumed =
                    shell("'" + LAUNCHER + "' classify - --from jsonl --resume -o '" + out + "' < '" + input + "'");
            assertThat(resumed.code()).as(resumed.err()).isZero();
            assertThat(out).hasSameBinaryContentAs(whole);
            assertThat(note).doesNotExist();
        }
    }

    /** As on a full disk, but wherever we like: the system refuses to let files grow beyond so many blocks. */
    @Test
    void aRunThatCannotWriteOnContinuesLater() throws Exception {
        Path input = here.resolve("many lines.jsonl");
        Files.writeString(input, records(1_500));
        String command = "'" + LAUNCHER + "' clean 'many lines.jsonl' --to jsonl --resume -o ";
        assertThat(shell(command + "whole.jsonl").code()).isZero();
        for (int blocks : new int[] {70, 130}) {
            Run run = shell("ulimit -f " + blocks + "; " + command + "part.jsonl");
            assertThat(run.code()).isEqualTo(1);
            assertThat(run.err()).endsWith("part.jsonl: File too large\n");
            assertThat(here.resolve("part.jsonl")).doesNotExist();
        }
        Run model = shell("ulimit -f 1; '" + LAUNCHER + "' train '" + Run.SEEDS.toAbsolutePath() + "' -o new.psm");
        assertThat(model.code()).isEqualTo(1);
        assertThat(here.resolve("new.psm")).doesNotExist();
        assertThat(shell(command + "part.jsonl").code()).isZero();
        assertThat(here.resolve("part.jsonl")).hasSameBinaryContentAs(here.resolve("whole.jsonl"));
    }

    @Test
    void aRecordThatIsTooMuchForTheMemoryCostsNoOther() throws Exception {
        Path articles = Files.createDirectories(here.resolve("one is long"));
        Files.writeString(articles.resolve("a.txt"), "The talks went on.\n");
        Files.writeString(articles.resolve("b.txt"), "w\n".repeat(900_000));
        Files.writeString(articles.resolve("c.txt"), "The talks ended.\n");
        Run run = launch(
                Map.of("PARASIFT_JAVA_OPTS", "-Dparasift.root=. -Xmx64m"),
                "classify",
                "-m",
                "linear.psm",
                "one is long");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("b: out of memory with 900,000 paragraphs", "3 records read, 1 failed");
        assertThat(run.lines()[1]).startsWith("a,0,");
        assertThat(run.lines()[2]).startsWith("b,,,,,,ERROR,");
        assertThat(run.lines()[3]).startsWith("c,0,");
    }

    @Test
    void aRecordThatIsTooMuchForTheMemoryIsNotLost() throws Exception {
        String big = "b,\"" + "w\n".repeat(300_000) + "\"\n";
        String table = "id,text\na,The talks went on.\n" + big + "c,The talks ended.\n";
        Path input = Files.writeString(here.resolve("long.csv"), table);
        Map<String, String> small = Map.of("PARASIFT_JAVA_OPTS", "-Dparasift.root=. -Xmx48m");
        Map<String, String> large = Map.of("PARASIFT_JAVA_OPTS", "-Dparasift.root=. -Xmx1g");

        Run copy = launch(small, "clean", "-m", "linear.psm", "long.csv", "-o", "long-copy.csv");
        assertThat(copy.err()).contains("b: out of memory", "3 records read, 1 failed");
        assertThat(Files.readString(here.resolve("long-copy.csv")).contains(big))
                .isTrue();

        Run inPlace = launch(small, "clean", "-m", "linear.psm", "long.csv", "-o", "long.csv");
        assertThat(inPlace.code()).isEqualTo(1);
        assertThat(inPlace.err()).contains("b: out of memory", "the input was left unchanged");
        assertThat(Files.size(input)).isEqualTo(table.length());

        Run resumed = launch(large, "clean", "-m", "linear.psm", "long.csv", "-o", "long.csv", "--resume");
        assertThat(resumed.code()).as(resumed.err()).isZero();
        assertThat(resumed.err()).contains("3 records");
    }

    @Test
    void theBuffersOfAFailedAnalysisLeaveRoomToPassTheRecordOn() throws Exception {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 180_000; i++) {
            text.append("Round ").append(i).append(" ended.\\n");
        }
        String small = "{\"text\":\"The talks went on.\"}\n";
        Files.writeString(here.resolve("long.jsonl"), small + "{\"id\":\"b\",\"text\":\"" + text + "\"}\n" + small);

        Run run = launch(
                Map.of("PARASIFT_JAVA_OPTS", "-Dparasift.root=. -Xmx128m"),
                "clean",
                "long.jsonl",
                "-o",
                "rest.jsonl",
                "--any-topic",
                "--rejects",
                "unchecked.jsonl");

        assertThat(run.err()).contains("b: out of memory", "3 records read, 1 failed");
        assertThat(Files.readAllLines(here.resolve("rest.jsonl")).size()).isEqualTo(3);
        assertThat(Files.readString(here.resolve("unchecked.jsonl")).contains(text))
                .isTrue();
    }

    @Test
    void aLineBeyondTheLimitIsNeverHeld() throws Exception {
        String lines = "{ head -c 50000000 /dev/zero | tr '\\0' a; echo; echo '{\"text\":\"The talks went on.\"}'; }";
        Run run = process(
                Map.of("PARASIFT_JAVA_OPTS", "-Dparasift.root=. -Xmx40m"),
                List.of("/bin/sh", "-c", lines + " | '" + LAUNCHER + "' classify - --from jsonl -m linear.psm"));
        assertThat(run.err()).contains("standard input:1: a record of more than", "2 records read, 1 failed");
        assertThat(run.lines()[2]).startsWith("-:2,0,");
    }

    @Test
    void twoProcessesCannotWriteTheSameFile() throws Exception {
        Path out = here.resolve("same.csv");
        Process first = start(here.resolve("nothing"), "classify", "-", "--from", "jsonl", "-o", out.toString());
        for (int i = 0; i < 600 && !Files.exists(here.resolve("same.csv.parasift.partial")); i++) {
            Thread.sleep(50);
        }
        Run second = shell("echo Follow us | '" + LAUNCHER + "' classify - -o '" + out + "'");
        assertThat(second.code()).isEqualTo(1);
        assertThat(second.err()).isEqualTo("parasift: " + out + ": another run is writing it\n");
        try (OutputStream in = first.getOutputStream()) {
            in.write(record(1).getBytes(StandardCharsets.UTF_8));
        }
        assertThat(first.waitFor()).isZero();
        assertThat(out).content().hasLineCount(3);
    }

    @Test
    void aFullDiskBehindStandardOutputIsSaid() throws Exception {
        assumeTrue(Files.isWritable(Path.of("/dev/full")), "needs /dev/full");
        Run run = shell("echo Follow us | '" + LAUNCHER + "' classify - > /dev/full");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("parasift: standard output: No space left on device\n");
    }

    @Test
    void exitCodesReachTheShell() throws Exception {
        assertThat(launch(Map.of(), "classify", "-m", "model/parasift.psm", "none.txt")
                        .code())
                .isEqualTo(1);
        assertThat(launch(Map.of(), "classify", "--no-such-option").code()).isEqualTo(2);
        assertThat(launch(Map.of(), "classify", "-m", "none.psm", "-").code()).isEqualTo(3);
    }

    /** Starts the launcher, which becomes the program; its standard input is ours. */
    private static Process start(Path out, String... args) throws IOException {
        List<String> words = new ArrayList<>(List.of(LAUNCHER.toString()));
        words.addAll(List.of(args));
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(here.toFile())
                .redirectOutput(out.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("PARASIFT_JAVA_OPTS", "-Dparasift.root=.");
        return builder.start();
    }

    private static Run launch(Map<String, String> environment, String... args) throws Exception {
        List<String> words = new ArrayList<>(List.of(LAUNCHER.toString()));
        words.addAll(List.of(args));
        return process(environment, words);
    }

    private static Run shell(String line) throws Exception {
        return process(Map.of(), List.of("/bin/sh", "-c", line));
    }

    private static Run process(Map<String, String> environment, List<String> words)
            throws IOException, InterruptedException {
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(here.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // The model goes here, not into the project's own folder.
        builder.environment().put("PARASIFT_JAVA_OPTS", "-Dparasift.root=.");
        builder.environment().putAll(environment);
        int code = builder.start().waitFor();
        return new Run(
                code, Files.readString(out, StandardCharsets.UTF_8), Files.readString(err, StandardCharsets.UTF_8));
    }
}
