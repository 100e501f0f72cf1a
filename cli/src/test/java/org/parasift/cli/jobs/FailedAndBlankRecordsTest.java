package org.parasift.cli.jobs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;

/** An undecodable record never costs a good output, and a blank one is no error. */
class FailedAndBlankRecordsTest {
    private static final String WESTERN = "id,text\n1,The talks resumed.\n2,They met in a café.\n3,The talks ended.\n";

    @TempDir
    Path root;

    @ParameterizedTest
    @ValueSource(
            strings = {"clean", "clean --removed @/log", "predict", "classify", "classify --from lines --to labels"})
    void undecodableRowsLeaveAnExistingOutput(String command) throws IOException {
        Files.writeString(root.resolve("in.csv"), WESTERN, ISO_8859_1);
        Path out = Files.writeString(root.resolve("out"), "earlier\n");

        Run run = run(command + " @/in.csv -o @/out");

        assertThat(run.code()).isOne();
        assertThat(run.err()).contains("in.csv:3", "was left unchanged, because some records could not be decoded");
        assertThat(out).hasContent("earlier");
        assertThat(root.toFile().list()).containsExactlyInAnyOrder("in.csv", "out");

        Files.delete(out);
        assertThat(run(command + " @/in.csv -o @/out").code()).isOne();
        assertThat(out).isNotEmptyFile();
    }

    @Test
    void aResumedRunKnowsOfEarlierUndecodableRecords() throws IOException {
        Files.writeString(root.resolve("in.csv"), WESTERN, ISO_8859_1);
        Path out = Files.writeString(root.resolve("out"), "earlier\n");
        String command = "classify @/in.csv @/missing.csv --threads 1 -o @/out";
        Run.interruptAtMessage(root, "missing.csv", words(command));

        assertThat(run(command + " --resume").err()).contains("could not be decoded");
        assertThat(out).hasContent("earlier");
    }

    @Test
    void aFolderWithEmptiedArticlesCanBeCleanedAgainAndRestored() throws IOException {
        Path folder = Files.createDirectory(root.resolve("in"));
        Files.writeString(folder.resolve("a.txt"), Samples.FOOTBALL);
        Files.writeString(folder.resolve("b.txt"), " \r\n");

        run("clean @/in --out-dir @/in").succeeded();
        run("clean @/in --out-dir @/in --report @/report.html --rejects @/rejects/")
                .succeeded();
        run("restore @/in --out-dir @/in --removed @/in.parasift-2.removed").succeeded();
        run("restore @/in --out-dir @/in --removed @/in.parasift.removed").succeeded();

        assertThat(Files.readString(folder.resolve("a.txt"))).isEqualTo(Samples.FOOTBALL);
        assertThat(Files.readString(folder.resolve("b.txt"))).isEqualTo(" \r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clean --to csv --results --mark-duplicates",
                "clean --to jsonl --learn-templates",
                "classify",
                "classify --segments --to tsv",
                "classify --to text",
                "classify --to jsonl --details",
                "predict"
            })
    void aBlankFileOrLineKeepsItsId(String command) throws IOException {
        Files.createFile(root.resolve("empty.txt"));
        Files.writeString(root.resolve("lines.txt"), "The talks resumed.\n\n__label__world\n");

        assertThat(run(command + " @/empty.txt").succeeded().out()).contains("empty");
        assertThat(run(command + " @/lines.txt --from lines").succeeded().out()).contains("lines:2", "lines:3");
    }

    private Run run(String command) {
        return Run.in(root, "", (Object[]) words(command));
    }

    private String[] words(String command) {
        return Stream.of(command.split(" ", -1))
                .map(word -> word.replace("@", root.toString()))
                .toArray(String[]::new);
    }
}
