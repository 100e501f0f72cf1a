package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.RandomRecords;

/** Properties of generated JSON and tables: nothing but the text and Parasift's own fields changes, and restore undoes it. */
class OnlyTheTextChangesTest {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_YAML_COMMENTS)
            .build();
    private static final String RESULTS = ",\\s*\"parasift\": \\{(\"([^\"\\\\]|\\\\.)*+\"|[^{}\"])*+\\}";
    private static final Pattern COMMENT = Pattern.compile("(//|#) .*\\R");

    @TempDir
    Path root;

    static LongStream seeds() {
        return LongStream.range(0, 25L * Integer.getInteger("parasift.caseFactor", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyOutputOfJsonIsTheInputWithEdits(long seed) throws IOException {
        RandomRecords records = RandomRecords.json(seed);
        checkStreams(records);
        assertThat(withoutResults(run("predict", write(records)).out())).isEqualTo(records.input());
        if (!records.isRecordLines()) {
            checkFolders(records);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyOutputOfATableIsTheInputWithEdits(long seed) throws IOException {
        RandomRecords records = RandomRecords.table(seed);
        checkStreams(records);
        String predicted = run("predict", write(records)).out();
        assertThat(run("predict", Files.writeString(write(records), predicted)).out())
                .isEqualTo(predicted);
        String added =
                "(?m)[,;\t](parasift_label|[a-z-]*)[,;\t](parasift_probability|[01]\\.\\d+)$|(?<=^[,;\t]{2})[,;\t]{2}$";
        assertThat(predicted.replaceAll(added, "")).isEqualTo(records.input());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyConversionOfSeveralFilesIsValidAndRestored(long seed) throws IOException {
        RandomRecords first = RandomRecords.json(seed);
        RandomRecords second = RandomRecords.json(seed + 1000);
        Path one = write(first);
        Path other = Files.writeString(root.resolve("other" + second.suffix()), second.input());
        for (String format : List.of("json", "jsonl", "csv")) {
            Path out = root.resolve("out." + format);
            clean(one, other, "-o", out, "--removed", log());
            assertThat(run("restore", out, "--removed", log()).out()).isEqualTo(first.input() + second.input());
            if (!format.equals("csv")) {
                List<JsonNode> values = parse(Files.readString(out));
                assertThat(values)
                        .hasSize(
                                format.equals("json")
                                        ? 1
                                        : Files.readAllLines(out).size());
                assertThat(ids(values))
                        .hasSize(first.ids().size() + second.ids().size());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void recordsThatAreLeftOutTakeOnlyTheirCommaAndKey(long seed) throws IOException {
        RandomRecords records = RandomRecords.json(seed);
        Random random = new Random(seed);
        List<String> dropped =
                records.ids().stream().filter(id -> random.nextInt(3) > 0).toList();
        Path file = write(records);
        Path list = Files.write(root.resolve("ids.txt"), dropped);
        Path out = root.resolve("out" + records.suffix());
        Run.in(
                        root,
                        "",
                        "clean",
                        file,
                        "--any-topic",
                        "--drop-ids",
                        list,
                        "--skip-off-topic",
                        "-o",
                        out,
                        "--removed",
                        log())
                .succeeded();

        List<JsonNode> values = parse(Files.readString(out));
        assertThat(ids(values))
                .isEqualTo(records.ids().stream()
                        .filter(id -> !dropped.contains(id))
                        .toList());
        assertThat(comments(Files.readString(out))).isEqualTo(comments(records.input()));
        assertThat(outlets(values)).isEqualTo(outlets(parse(records.input())));
        assertThat(run("restore", out, "--removed", log()).out()).isEqualTo(records.input());
    }

    private void checkStreams(RandomRecords records) throws IOException {
        Path file = write(records);
        assertThat(withoutResults(clean(file).out())).isEqualTo(records.cleaned());

        Path out = root.resolve("out" + records.suffix());
        for (Path target : List.of(out, file)) {
            clean(file, "-o", target, "--removed", log());
            assertThat(withoutResults(Files.readString(target))).isEqualTo(records.cleaned());
            assertThat(run("restore", target, "--removed", log()).out()).isEqualTo(records.input());
        }
        Files.delete(log());
    }

    private void checkFolders(RandomRecords records) throws IOException {
        Path folder = Files.createDirectory(root.resolve("folder"));
        String name = "in" + records.suffix();
        Files.writeString(folder.resolve(name), records.input());
        for (Path target : List.of(root.resolve("cleaned"), folder)) {
            clean(folder, "--out-dir", target, "--removed", log());
            assertThat(withoutResults(Files.readString(target.resolve(name)))).isEqualTo(records.cleaned());
            for (int times = 0; times < 2; times++) {
                run("restore", target, "--out-dir", target, "--removed", log());
                assertThat(Files.readString(target.resolve(name))).isEqualTo(records.input());
            }
        }
    }

    private Path write(RandomRecords records) throws IOException {
        return Files.writeString(root.resolve("in" + records.suffix()), records.input());
    }

    private Path log() {
        return root.resolve("log");
    }

    private Run clean(Object... arguments) {
        return run(Stream.concat(Stream.of("clean", "--keep=Talks", "--drop=Advert"), Stream.of(arguments))
                .toArray());
    }

    private Run run(Object... arguments) {
        return Run.in(root, "", arguments).succeeded();
    }

    private static String withoutResults(String output) {
        return output.replaceAll(RESULTS, "");
    }

    private static List<JsonNode> parse(String json) throws IOException {
        List<JsonNode> values = new ArrayList<>();
        try (var parser = JSON.createParser(json)) {
            while (parser.nextToken() != null) {
                values.add(JSON.readTree(parser));
            }
        }
        return values;
    }

    private static List<String> ids(List<JsonNode> values) {
        return values.stream()
                .flatMap(value -> value.findValues("parasift").stream())
                .map(results -> results.path("id").asText())
                .toList();
    }

    private static List<String> comments(String json) {
        return COMMENT.matcher(json).results().map(MatchResult::group).toList();
    }

    private static List<JsonNode> outlets(List<JsonNode> values) {
        return values.stream()
                .flatMap(value -> value.findValues("outlet").stream())
                .toList();
    }
}
