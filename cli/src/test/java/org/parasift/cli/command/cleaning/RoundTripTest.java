package org.parasift.cli.command.cleaning;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;
import org.parasift.io.internal.record.JsonObject;

/** Random inputs in many forms are cleaned, and then restored byte for byte. */
class RoundTripTest {
    private static final List<String> STORIES = List.of(Samples.TALKS, Samples.FOOTBALL, Samples.FLAT_STORY);

    @TempDir
    Path root;

    private Random random = new Random(0);

    private enum Form {
        TEXT("txt", "text", "jsonl", "csv"),
        LINES("txt", "text", "jsonl", "csv"),
        CSV("csv", "csv", "tsv", "jsonl"),
        JSONL("jsonl", "jsonl", "json", "csv"),
        JSON_PARAGRAPHS("jsonl", "jsonl", "json", "csv"),
        JSON("json", "json", "jsonl");

        final String suffix;

        /** The output formats from which the form is restored, starting with its own. */
        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
        final List<String> outputs;

        Form(String suffix, String... outputs) {
            this.suffix = suffix;
            this.outputs = List.of(outputs);
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, 60 * Integer.getInteger("parasift.caseFactor", 1));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aLogLeavesTheOutputAsItIsAndRestoresTheInput(int seed) throws IOException {
        Form form = begin(seed);
        List<Object> command = command(form, pick(form.outputs));
        ByteArrayOutputStream originals = new ByteArrayOutputStream();
        int files = form == Form.TEXT || form == Form.LINES ? 1 + random.nextInt(3) : 1;
        for (int i = 0; i < files; i++) {
            byte[] content = content(form, true);
            originals.writeBytes(content);
            command.add(Files.write(root.resolve(i + "." + form.suffix), content));
        }
        Path cleaned = root.resolve("cleaned");
        Path log = root.resolve("log");
        Path restored = root.resolve("restored");

        Run unlogged = run(command);
        command.addAll(List.of("-o", cleaned, "--removed", log));
        run(command);
        Run.in(root, "", "restore", cleaned, "--removed", log, "-o", restored).succeeded();

        assertThat(Files.readString(cleaned)).as("%s", command).isEqualTo(unlogged.out());
        assertThat(restored).as("%s", command).hasBinaryContent(originals.toByteArray());
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void anEditOfTheSameLengthIsNoticed(int seed) throws IOException {
        Form form = begin(seed);
        List<Object> command = command(form, pick(form.outputs));
        Path cleaned = root.resolve("cleaned");
        Path log = root.resolve("log");
        Path input = Files.write(root.resolve("in." + form.suffix), content(form, false));
        command.addAll(List.of(input, "--keep", "prisoners", "--any-topic", "-o", cleaned, "--removed", log));
        run(command).succeeded();
        Files.writeString(cleaned, Files.readString(cleaned).replace("200 prisoners", "300 prisoners"));

        Run run = Run.in(root, "", "restore", cleaned, "--removed", log, "-o", root.resolve("restored"));

        assertThat(run.code()).as("%s", command).isOne();
        assertThat(run.err()).contains("has changed since it was cleaned");
        assertThat(root.resolve("restored")).doesNotExist();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aFileThatIsCleanedInPlaceIsRestored(int seed) throws IOException {
        Form form = begin(seed);
        byte[] original = content(form, false);
        Path file = Files.write(root.resolve("in." + form.suffix), original);
        Path log = root.resolve("in." + form.suffix + ".parasift.removed");
        List<Object> command = command(form, form.outputs.get(0));
        command.addAll(List.of(file, "-o", file));

        run(command).succeeded();
        Run.in(root, "", "restore", file, "-o", file, "--removed", log).succeeded();

        assertThat(file).as("%s", command).hasBinaryContent(original);
    }

    private Form begin(int seed) {
        random = new Random(new Random(seed).nextLong());
        return Form.values()[seed % Form.values().length];
    }

    private List<Object> command(Form form, String to) {
        List<Object> command = new ArrayList<>(List.of("clean", "--to", to));
        command.addAll(form == Form.LINES ? List.of("--from", "lines") : List.of());
        command.addAll(pick(List.of(List.of(), List.of(), List.of("--skip-off-topic"), List.of("--markdown"))));
        return command;
    }

    private Run run(List<Object> command) {
        return Run.in(root, "", command.toArray());
    }

    private byte[] content(Form form, boolean blankLines) {
        String lineEnd = pick(List.of("\n", "\n", "\r\n"));
        String text = switch (form) {
            case TEXT -> article(0);
            case LINES ->
                article(0)
                        .lines()
                        .map(line ->
                                pick(List.of("", "", " ", blankLines ? "\n" : "")) + line + pick(List.of("", "\t")))
                        .collect(Collectors.joining("\n"));
            case CSV -> "n,text\n" + records("\n", article -> "1.50,\"" + article + "\"");
            case JSONL -> records("\n", RoundTripTest::object);
            case JSON_PARAGRAPHS -> shuffledParagraphs();
            case JSON -> "[" + records(" ,\n ", RoundTripTest::object) + "]";
        };
        String file = (text + pick(List.of("", "\n"))).replace("\n", lineEnd);
        return switch (random.nextInt(5)) {
            case 0 -> ("\uFEFF" + file).getBytes(UTF_8);
            case 1 -> ("\uFEFF" + file).getBytes(UTF_16LE);
            default -> file.getBytes(UTF_8);
        };
    }

    private String shuffledParagraphs() {
        List<String> rows = new ArrayList<>();
        for (int article = 0; article < 3; article++) {
            List<String> lines = article(article).lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                rows.add("{\"doc_id\": " + article + ", \"paragraph\": " + i + ", \"text\":"
                        + JsonObject.quote(lines.get(i)) + "}");
            }
        }
        Collections.shuffle(rows, random);
        return String.join("\n", rows);
    }

    private static String object(String article) {
        return "{\"n\": 1.50, \"text\":" + JsonObject.quote(article) + "}";
    }

    private String records(String separator, UnaryOperator<String> format) {
        return IntStream.range(0, 1 + random.nextInt(4))
                .mapToObj(this::article)
                .map(text ->
                        random.nextInt(3) == 0 ? "<p><b>" + text.replace("\n", "</b></p><p><b>") + "</b></p>" : text)
                .map(format)
                .collect(Collectors.joining(separator));
    }

    /** The first article of a file always has the same story. */
    private String article(int index) {
        String story = (index == 0 ? Samples.TALKS : pick(STORIES)).replace("Turkey", "Türkiye");
        return pick(List.of("", Samples.TEASER + "\n")) + story + pick(List.of("", "\n" + Samples.PROMPT));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
