package org.parasift.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JvmOptionsTest {
    private static final String QUICK = "-XX:TieredStopAtLevel=1";
    private static final Map<String, Integer> MEGABYTES = Map.of(
            "small.jsonl", 31,
            "large.jsonl", 32,
            "small.jsonl.gz", 7,
            "medium.JSONL.GZ", 8,
            "few/a.txt", 1,
            "few/inner/b.txt", 1,
            "archives/a.zst", 4,
            "archives/b.parquet", 4);

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(textBlock = """
            small.jsonl --any-topic,     SHORT
            link.jsonl,                  SHORT
            small.jsonl -o large.jsonl,  SHORT
            small.jsonl -m large.jsonl,  SHORT
            few,                         SHORT
            small.jsonl.gz,              SHORT
            small.jsonl --drop missing,  SHORT
            large.jsonl,                 LONG
            small.jsonl few,             LONG
            medium.JSONL.GZ,             LONG
            archives,                    LONG
            .,                           LONG
            /dev/null,                   LONG
            small.jsonl @arguments.txt,  LONG
            missing.jsonl,               LONG
            --any-topic,                 LONG
            """)
    void theSizeOfTheInputSelectsTheCompiler(String words, Tuning expected) throws IOException {
        for (Map.Entry<String, Integer> entry : MEGABYTES.entrySet()) {
            Path file = folder.resolve(entry.getKey());
            Files.createDirectories(file.getParent());
            try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
                sparse.setLength((long) entry.getValue() << 20);
            }
        }
        Files.createSymbolicLink(folder.resolve("link.jsonl"), Path.of("small.jsonl"));
        List<String> arguments = new ArrayList<>(List.of("clean"));
        for (String word : words.split(" ", -1)) {
            arguments.add(word.matches("[-@].*") ? word : folder.resolve(word).toString());
        }
        assertThat(Tuning.of(arguments, null)).isEqualTo(expected);
    }

    @Test
    void aCycleOfLinksEndsTheSearch() throws IOException {
        Files.createSymbolicLink(folder.resolve("a"), folder);
        Files.createSymbolicLink(folder.resolve("b"), folder);
        assertThat(Tuning.of(List.of("clean", folder.toString()), null)).isEqualTo(Tuning.LONG);
    }

    @ParameterizedTest
    @CsvSource({
        "--help, SHORT",
        "man, SHORT",
        "train, SHORT_TRAINING",
        "bench, BENCHMARK",
        "inspect, SHORT",
        "label, OTHER"
    })
    void theCommandSelectsTheTuning(String command, Tuning expected) {
        assertThat(Tuning.of(List.of(command), null)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            train a.csv,                          500000,  SHORT_TRAINING
            train a.csv,                          9000000, TRAINING
            train a.csv --trainer-config=cart.xml, 500,    TRAINING
            train --shipped,                      0,       TRAINING
            evaluate a.csv,                       2000000, SHORT
            evaluate a.csv,                       8000000, OTHER
            """)
    void commandsForLabelledDataHaveLowerLimits(String line, long bytes, Tuning expected) {
        assertThat(Tuning.of(List.of(line.split(" ")), bytes)).isEqualTo(expected);
    }

    @Test
    void aClientCanStateTheSize() {
        assertThat(Tuning.of(List.of("predict", "-"), InputSize.LARGE - 1)).isEqualTo(Tuning.SHORT);
        assertThat(Tuning.of(List.of("predict", "-"), InputSize.LARGE)).isEqualTo(Tuning.PREDICTING);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            SHORT,    -XX:TieredStopAtLevel=4,    -XX:TieredStopAtLevel=1
            SHORT,    -XX:-TieredCompilation,     -XX:TieredStopAtLevel=1
            SHORT,    -XX:NewRatio=1,             -XX:MaxNewSize=32m
            SHORT,    -XX:MaxNewSize=1g,          -XX:MaxNewSize=32m
            SHORT,    -Xmn1g,                     -XX:MaxNewSize=32m
            SHORT,    -XX:+UseG1GC,               -XX:MaxNewSize=32m
            LONG,     -XX:MaxInlineLevel=9,       -XX:MaxInlineLevel=6
            TRAINING, -Xmx1g -XX:+UseG1GC -ea,    -XX:+UseSerialGC
            TRAINING, -XX:+AggressiveHeap,        -XX:+UseSerialGC
            TRAINING, -XX:VMOptionsFile=options,  -XX:+UseSerialGC
            TRAINING, -XX:Flags=options,          -XX:+UseSerialGC
            TRAINING, @options,                   -XX:+UseSerialGC
            SPARK,    "-XX:+UseZGC",              -XX:+UseParallelGC
            """)
    void theUsersOptionsWin(Tuning tuning, String chosen, String omitted) {
        UserOptions unrelated = user("-Xmx1g -Dmail=a@b -XX:+UseMaximumCompactionOnSystemGC");
        assertThat(tuning.options(unrelated)).contains(omitted);
        assertThat(tuning.options(user(chosen))).doesNotContain(omitted);
    }

    @ParameterizedTest
    @CsvSource({
        "-Xshare:off, true",
        "-XX:SharedArchiveFile=own.jsa, true",
        "-XX:AOTMode=off, true",
        "-Xmx1g @options, true",
        "-Xmx1g, false"
    })
    void theUserMayControlClassSharing(String option, boolean expected) {
        assertThat(user(option).choosesClassCache()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            SHORT,    4096, -Xmx96m,                  true
            SHORT,    4096, -Xmx95m,                  false
            TRAINING, 4096, -Xmx192M,                 true
            TRAINING, 4096, -Xmx64m,                  false
            TRAINING, 4096, -Xmx65536k,               false
            TRAINING, 4096, -Xmx67108864,             false
            TRAINING, 4096, -Xmx8g -Xmx64m,           false
            TRAINING, 4096, -XX:MaxHeapSize=64m,      false
            TRAINING, 4096, -XX:MaxRAM=128m,          false
            TRAINING, 4096, -XX:MaxRAMPercentage=0.5, false
            TRAINING, 4096, -XX:MaxRAMPercentage=75,  true
            TRAINING, 64,   -XX:MaxRAMPercentage=75,  false
            TRAINING, 64,   '',                       false
            TRAINING, 64,   -Xmx1g,                   true
            """)
    void theYoungGenerationIsLimitedOnlyInAHeapThatHasRoomForIt(
            Tuning tuning, long defaultMegabytes, String options, boolean expected) {
        List<String> chosen = tuning.options(new UserOptions(options, defaultMegabytes << 20));
        assertThat(chosen.stream().anyMatch(option -> option.contains("MaxNewSize")))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"-Xmx64m, true", "-Xmx4m, false", "-Xms4m, false", "-Xms64m -Xmn64m, false", "-Xms1g -Xmn64m, true"})
    void theClassCacheNeedsRoomInTheInitialHeap(String options, boolean expected) {
        assertThat(user(options).oldGenerationBytes() >= JvmOptions.ROOM_FOR_CACHE)
                .isEqualTo(expected);
    }

    @Test
    void standardInputIsSmallOnlyIfItIsASmallFile() throws Exception {
        assumeTrue(Files.exists(Path.of("/dev/fd")), "needs /dev/stdin");
        Path file = Files.writeString(folder.resolve("in.txt"), "A short article.");
        assertThat(printedFor(Redirect.from(file.toFile()))).contains(QUICK, "-Xlog:all=warning:stderr");
        assertThat(printedFor(Redirect.PIPE))
                .contains("-Xlog:all=warning:stderr")
                .doesNotContain(QUICK);
    }

    private static UserOptions user(String options) {
        return new UserOptions(options, 4L << 30);
    }

    private static List<String> printedFor(Redirect input) throws IOException {
        String classPath = System.getProperty("java.class.path");
        Process process = new ProcessBuilder(
                        CacheWriter.java(),
                        "-Dparasift.cache=NONE",
                        "-cp",
                        classPath,
                        JvmOptions.class.getName(),
                        "clean",
                        "-")
                .redirectInput(input)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }
}
