package org.parasift.cli.command.cleaning;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.RandomCorpus.pick;
import static org.parasift.testing.ZstdAssumption.assumeZstdFor;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.RandomCorpus;
import org.parasift.cli.testing.RandomCorpus.Format;
import org.parasift.cli.testing.RandomCorpus.Item;
import org.parasift.cli.testing.SiteSamples;
import org.parasift.io.internal.stream.Decompression;

/**
 * Runs {@code clean} on random corpora with random combinations of options, and interrupts some of the runs. Every article
 * must be in the output or the rejects, every file must parse, and {@code restore} must give the input. {@code
 * InPlaceCombinationsTest} does the same for folders that are cleaned in place. To try more
 * combinations, set {@code -Dparasift.combinations=5000}.
 */
@Tag("slow")
@Tag("ci")
public class OutputCombinationsTest {
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final List<String> FORMATS = List.of(".csv", ".tsv", ".json", ".jsonl");
    private static final List<String> COMPRESSIONS = List.of("", "", "", ".gz", ".zst", ".xz");

    private static final List<Format> IN_PLACE = List.of(Format.CSV, Format.TSV, Format.JSON, Format.CSV_PARAGRAPHS);

    @TempDir
    Path folder;

    /**
     * The choices for one run.
     *
     * @param rejects the name of a file or folder, or an empty string
     * @param input the name of a file or folder, or - for standard input
     * @param interruptAt the byte of standard input at which the run is interrupted, or -1
     */
    private record Plan(
            Format format, String input, String output, String rejects, List<String> flags, int interruptAt) {
        static Plan of(RandomCorpus corpus, Random random) {
            List<String> flags = new ArrayList<>(
                    Stream.of("--skip-off-topic", "--csv-safe", "--results", "--learn-templates", "--threads=3")
                            .filter(flag -> random.nextBoolean())
                            .toList());
            boolean hasRejects = flags.contains("--skip-off-topic") || random.nextBoolean();
            if (corpus.format() == Format.TEXT_FILES) {
                flags.remove("--results");
                String rejects = hasRejects ? "rejects/" : "";
                return new Plan(corpus.format(), "in", "out/", rejects, flags, -1);
            }
            String rejects = hasRejects ? pick(random, List.of("rejects/", file("rejects", random))) : "";
            String input = pick(random, List.of("-", "-", "in.%s", "in.%s.gz"));
            int interruptAt =
                    input.equals("-") ? random.nextInt(corpus.content().length()) : -1;
            String named = input.replace("%s", corpus.format().suffix);
            boolean inPlace = input.equals("in.%s") && IN_PLACE.contains(corpus.format()) && random.nextBoolean();
            String output = inPlace ? named : file("out", random);
            return new Plan(corpus.format(), named, output, rejects, flags, interruptAt);
        }

        private static String file(String name, Random random) {
            String file = name + pick(random, FORMATS) + pick(random, COMPRESSIONS);
            assumeZstdFor(file);
            return file;
        }
    }

    public static IntStream seeds() {
        return IntStream.range(
                0, Integer.getInteger("parasift.combinations", 10 * Integer.getInteger("parasift.caseFactor", 1)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noArticleIsLostAndEveryFileParses(int seed) throws IOException {
        Random random = new Random(new Random(seed).nextLong());
        RandomCorpus corpus = RandomCorpus.of(random);
        Plan plan = Plan.of(corpus, random);
        try {
            writeInput(corpus, plan);
            clean(corpus, plan);
            checkOutput(corpus, plan);
            checkRejects(corpus, plan);
            checkRestore(corpus, plan);
            parse(folder.resolve("removed.jsonl"), corpus, plan);
            assertThat(files(folder)).noneMatch(file -> file.toString().matches(".*\\.(partial|resume|templates)"));
        } catch (AssertionError | IOException | RuntimeException e) {
            throw new AssertionError("seed " + seed + ", " + plan + ": " + e.getMessage(), e);
        }
    }

    private void writeInput(RandomCorpus corpus, Plan plan) throws IOException {
        Path input = folder.resolve(plan.input());
        if (corpus.format() == Format.TEXT_FILES) {
            Files.createDirectory(input);
            for (Item item : corpus.items()) {
                Files.writeString(input.resolve(item.key() + ".txt"), item.text());
            }
        } else if (plan.input().endsWith(".gz")) {
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(input))) {
                out.write(corpus.content().getBytes(UTF_8));
            }
        } else if (!plan.input().equals("-")) {
            Files.writeString(input, corpus.content());
        }
    }

    private void clean(RandomCorpus corpus, Plan plan) {
        List<Object> words = new ArrayList<>(List.of("clean", plan.input().equals("-") ? "-" : path(plan.input())));
        words.addAll(List.of("-o", path(plan.output()), "--removed", path("removed.jsonl"), "--largest-ratio=10000"));
        words.addAll(plan.flags());
        if (corpus.format() == Format.JSONL_PARAGRAPHS) {
            words.add("--article-field=article");
        }
        if (!plan.rejects().isEmpty()) {
            words.addAll(List.of("--rejects", path(plan.rejects())));
        }
        if (plan.interruptAt() >= 0) {
            words.add("--from=" + corpus.format().suffix.replaceFirst("json$", "jsonl"));
            Run.interrupted(folder, corpus.content(), plan.interruptAt(), words.toArray());
            words.add("--resume");
        }
        Run run = Run.in(folder, corpus.content(), words.toArray());
        assertThat(run.code()).as(run.err()).isEqualTo(corpus.content().contains(RandomCorpus.BROKEN) ? 1 : 0);
    }

    private String path(String name) {
        return folder + "/" + name;
    }

    private void checkOutput(RandomCorpus corpus, Plan plan) throws IOException {
        Map<String, List<String>> lines = linesByKey(plan.output(), corpus, plan);
        boolean hasBrokenRow =
                corpus.content().contains(RandomCorpus.BROKEN) && plan.output().contains("sv");
        assertThat(lines.remove("")).as("row of the broken line").isEqualTo(hasBrokenRow ? List.of() : null);
        boolean skips = plan.flags().contains("--skip-off-topic");
        assertThat(lines.keySet()).as("output").hasSameElementsAs(keys(corpus, item -> !skips || !item.offTopic()));
        for (Item item : corpus.items()) {
            List<String> kept = new ArrayList<>(lines.getOrDefault(item.key(), List.of()));
            kept.remove(SiteSamples.FOOTER); // only a template may remove it
            List<String> story =
                    item.offTopic() ? List.of() : item.story().lines().toList();
            assertThat(kept).as("output of " + item.key()).containsExactlyInAnyOrderElementsOf(story);
        }
    }

    private void checkRejects(RandomCorpus corpus, Plan plan) throws IOException {
        if (plan.rejects().isEmpty()) {
            return;
        }
        Map<String, List<String>> lines = linesByKey(plan.rejects(), corpus, plan);
        assertThat(lines.keySet()).as("rejects").hasSameElementsAs(keys(corpus, Item::offTopic));
        corpus.items().stream()
                .filter(Item::offTopic)
                .forEach(item -> assertThat(lines.get(item.key()))
                        .as("reject " + item.key())
                        .containsExactlyInAnyOrderElementsOf(item.text().lines().toList()));
    }

    private void checkRestore(RandomCorpus corpus, Plan plan) throws IOException {
        boolean toFolder = corpus.format() == Format.TEXT_FILES;
        Path restored = folder.resolve("restored");
        String option = toFolder ? "--out-dir" : "-o";
        Run run = Run.in(
                folder, "", "restore", path(plan.output()), "--removed", path("removed.jsonl"), option, restored);
        assertThat(run.code()).as("restore: " + run.err()).isZero();
        if (toFolder) {
            assertThat(files(restored)).hasSameSizeAs(corpus.items());
            for (Item item : corpus.items()) {
                assertThat(restored.resolve(item.key() + ".txt")).content(UTF_8).isEqualTo(item.text());
            }
        } else {
            assertThat(Files.readString(restored)).as("restored").isEqualTo(corpus.content());
        }
    }

    private static List<String> keys(RandomCorpus corpus, Predicate<Item> which) {
        return corpus.items().stream().filter(which).map(Item::key).toList();
    }

    /** Reads a file or folder, and returns the lines of text under each key. A repeated record repeats its lines. */
    private Map<String, List<String>> linesByKey(String name, RandomCorpus corpus, Plan plan) throws IOException {
        Map<String, List<String>> lines = new HashMap<>();
        Map<String, Integer> records = new HashMap<>();
        for (Path file : files(folder.resolve(name))) {
            for (Map<String, String> record : parse(file, corpus, plan)) {
                if ("error".equals(record.get("status"))) {
                    continue;
                }
                assertThat(record).containsKeys("key", "text");
                records.merge(record.get("key") + "/" + record.get("paragraph"), 1, Integer::sum);
                List<String> own = lines.computeIfAbsent(record.get("key"), key -> new ArrayList<>());
                record.getOrDefault("text", "").lines().forEach(own::add);
            }
        }
        assertThat(records).allSatisfy((key, count) -> assertThat(count).as(key).isOne());
        return lines;
    }

    private static List<Path> files(Path start) throws IOException {
        try (Stream<Path> files = Files.walk(start)) {
            return files.filter(file -> Files.isRegularFile(file)
                            && !file.endsWith(".parasift.settings")
                            && !file.endsWith(".parasift.results"))
                    .toList();
        }
    }

    /** Parses a file strictly, without Parasift's own tolerant readers. */
    private static List<Map<String, String>> parse(Path file, RandomCorpus corpus, Plan plan) throws IOException {
        String content;
        try (InputStream in = Decompression.open(Files.newInputStream(file), file.toString(), Integer.MAX_VALUE)) {
            content = new String(in.readAllBytes(), UTF_8);
        }
        String name = String.valueOf(file.getFileName()).replaceFirst("\\.(gz|zst|xz)$", "");
        if (name.endsWith(".txt")) {
            return List.of(Map.of("key", name.replace(".txt", ""), "text", content));
        }
        if (name.endsWith("sv")) {
            return table(
                    content, name.endsWith(".tsv") ? '\t' : ',', plan.flags().contains("--csv-safe"));
        }
        // Output in the input's format keeps its byte order mark, its wrapper and its blank lines.
        if (corpus.content().startsWith("\uFEFF")
                && name.endsWith(corpus.format().suffix)
                && !name.startsWith("removed")) {
            content = content.replaceFirst("^\uFEFF", "");
        }
        List<Map<String, String>> records = new ArrayList<>();
        if (name.endsWith(".json")) {
            JsonNode tree = JSON.readTree(content);
            boolean isWrapped = corpus.format() == Format.JSON_IN_WRAPPER && !name.startsWith("rejects");
            JsonNode array = isWrapped ? tree.path("articles") : tree;
            assertThat(array.isArray()).as(name + " is an array").isTrue();
            array.forEach(object -> records.add(fields(object)));
        } else {
            boolean keepsBlankLines =
                    name.startsWith("out") && corpus.format().suffix.equals("jsonl");
            for (String line : content.lines()
                    .filter(line -> !(keepsBlankLines && line.isBlank()))
                    .toList()) {
                records.add(fields(JSON.readTree(line)));
            }
        }
        return List.copyOf(records);
    }

    private static Map<String, String> fields(JsonNode object) {
        assertThat(object.isObject()).as(object + " is an object").isTrue();
        Map<String, String> fields = new HashMap<>();
        object.properties()
                .forEach(field -> fields.put(field.getKey(), field.getValue().asText()));
        if (object.has("rows")) { // an article that was joined from paragraph rows
            fields.put("key", object.path("rows").path(0).path("key").asText());
        }
        fields.put("status", object.path("parasift").path("status").asText());
        return fields;
    }

    private static List<Map<String, String>> table(String content, char separator, boolean safe) throws IOException {
        CSVFormat format =
                CSVFormat.RFC4180.builder().setDelimiter(separator).setHeader().get();
        List<Map<String, String>> rows = new ArrayList<>();
        try (CSVParser parser = format.parse(new StringReader(content.replaceFirst("^\uFEFF", "")))) {
            assertThat(parser.getHeaderNames()).contains("key", "text");
            for (CSVRecord row : parser) {
                assertThat(row.size())
                        .as("cells in a row")
                        .isEqualTo(parser.getHeaderNames().size());
                // An id from standard input, such as -:11, is no formula.
                assertThat(row.toList())
                        .as("--csv-safe")
                        .noneMatch(cell -> safe && cell.matches("(?s)(?!-:\\d+$)[-=+@].*"));
                rows.add(row.toMap());
            }
        }
        return rows;
    }
}
