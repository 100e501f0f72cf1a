package org.parasift.cli.command.options;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.testing.ZstdAssumption.assumeZstdFor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.testing.Samples;
import org.parasift.io.internal.stream.Decompression;

/** An output has the format and compression that its name says. */
class OutputNamesTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({
        "clean, out.jsonl.gz, jsonl, 1f8b",
        "clean, OUT.CSV.ZST, csv, 28b52ffd",
        "clean, out.json.xz, json, fd377a58",
        "clean, out.ndjson, jsonl, 7b",
        "clean, out.gz, csv, 1f8b",
        "classify, out.jsonl.zst, jsonl, 28b52ffd",
        "classify, out.tsv, tsv, 61727469636c6509"
    })
    void theSuffixSelectsFormatAndCompression(String command, String name, String format, String magic)
            throws IOException {
        assumeZstdFor(name);
        Path out = root.resolve(name);
        assertThat(Run.in(root, Samples.csv(), command, "-", "-o", out).code()).isZero();
        assertThat(HexFormat.of().formatHex(Files.readAllBytes(out))).startsWith(magic);
        assertThat(content(out))
                .isEqualTo(Run.in(root, Samples.csv(), command, "-", "--to", format)
                        .out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"clean", "classify"})
    void jsonIsOneArrayOfTheJsonlRecords(String command) throws IOException {
        String input = Samples.jsonl() + "broken\n";
        Path out = root.resolve("out.json");
        Run.in(root, input, command, "-", "-o", out);
        ObjectMapper mapper = new ObjectMapper();
        JsonNode array = mapper.readTree(out.toFile());
        String lines = Run.in(root, input, command, "-", "--to", "jsonl").out();
        assertThat(array)
                .hasSize(4)
                .isEqualTo(mapper.readTree("[" + lines.strip().replace('\n', ',') + "]"));
    }

    @Test
    void anOutputWithoutRecordsIsStillValid() throws IOException {
        String offTopic = Samples.line("b", Samples.FOOTBALL);
        Run.in(root, offTopic, "clean", "-", "--skip-off-topic", "-o", root.resolve("out.jsonl.gz"));
        try (InputStream in = new GZIPInputStream(Files.newInputStream(root.resolve("out.jsonl.gz")))) {
            assertThat(in.readAllBytes()).isEmpty();
        }
        assertThat(Run.in(root, offTopic, "clean", "-", "--skip-off-topic", "--to", "json")
                        .out())
                .isEqualTo("[]\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"out.csv.bz2", "out.zip", "out.jsonl.br", "out.parquet.gz"})
    void aNameThatCannotBeWrittenIsRefused(String name) {
        Run run = Run.in(root, Samples.csv(), "clean", "-", "-o", root.resolve(name));
        assertThat(run.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(run.err()).contains(name + ": clean cannot write this format");
    }

    @Test
    void csvSafeEscapesFormulasButNotNumbers() {
        String table = "id,longitude,=note,text\n-7,-3.5,-2+3,\"" + Samples.TEASER + "\n=1+1 " + Samples.TALKS + "\"\n";
        Path log = root.resolve("log");
        Run run = Run.in(root, table, "clean", "-", "--to", "csv", "--csv-safe", "--removed", log);
        assertThat(run.out()).isEqualTo("id,longitude,'=note,text\n-7,-3.5,'-2+3,\"'=1+1 " + Samples.TALKS + "\"\n");
        assertThat(Run.in(root, run.out(), "restore", "-", "--removed", log).out())
                .isEqualTo(table);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"out.json.gz", "out.csv.zst"})
    void aResumedCompressedRunGivesTheSameBytes(String name) throws IOException {
        assumeZstdFor(name);
        StringBuilder input = new StringBuilder();
        for (int i = 0; i < 60; i++) {
            String line = Samples.line("r" + i, i % 3 == 0 ? Samples.FOOTBALL : Samples.TALKS);
            input.append("{\"padding\":\"")
                    .append("x".repeat(40_000))
                    .append("\",")
                    .append(line.substring(1));
        }
        Path whole = Files.createDirectory(root.resolve("whole"));
        Path parts = Files.createDirectory(root.resolve("parts"));
        assertThat(Run.in(root, input.toString(), arguments(whole, name)).code())
                .isZero();
        Run.interrupted(root, input.toString(), 1_500_000, arguments(parts, name));
        assertThat(parts.resolve(name + ".resume")).exists();
        assertThat(Run.in(root, input.toString(), arguments(parts, name)).err())
                .contains("records of the interrupted run");
        for (String file : new String[] {name, "log.gz", "rejects.csv"}) {
            assertThat(parts.resolve(file)).hasSameBinaryContentAs(whole.resolve(file));
        }
        assertThat(Run.in(root, "", "restore", parts.resolve(name), "--removed", parts.resolve("log.gz"))
                        .out())
                .isEqualTo(input.toString());
    }

    private static Object[] arguments(Path folder, String name) {
        return new Object[] {
            "clean",
            "-",
            "--from",
            "jsonl",
            "-o",
            folder.resolve(name),
            "--resume",
            "--skip-off-topic",
            "--removed",
            folder.resolve("log.gz"),
            "--rejects",
            folder.resolve("rejects.csv")
        };
    }

    private static String content(Path file) throws IOException {
        try (InputStream in = Decompression.open(Files.newInputStream(file), "", Decompression.USUAL_RATIO)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
