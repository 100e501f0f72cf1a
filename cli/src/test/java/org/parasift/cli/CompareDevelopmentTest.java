package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.parasift.cli.DevelopmentFiles.ARTICLES;
import static org.parasift.cli.DevelopmentFiles.HEADER;
import static org.parasift.cli.DevelopmentFiles.article;
import static org.parasift.cli.DevelopmentFiles.rows;
import static org.parasift.cli.DevelopmentFiles.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.MarkupModel;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.cli.command.ExitCode;
import org.parasift.train.corpus.Hashes;
import org.parasift.train.eval.Evaluation;

/** Runs {@code compare --development} on synthetic data, with two linear models whose errors are known. */
class CompareDevelopmentTest {
    private static final String FRESH = "fresh-articles.csv";
    private static final String PAGES = "pages-eval.csv";
    private static final String HTML = "html/html-more.jsonl.xz";
    private static final String TOPICS = "topics/topics-dev.jsonl.xz";

    @TempDir
    static Path models;

    /** Drops the prompt of each article but keeps its notice. */
    private static Path weak;

    /** Drops both. */
    private static Path strong;

    @TempDir
    Path data;

    @BeforeAll
    static void trainModels() throws IOException {
        String rows = rows("training", "");
        strong = train("strong", rows);
        weak = train("weak", rows.replace(",3,spam,", ",3,on-topic,"));
    }

    private static Path train(String name, String rows) throws IOException {
        Path model = models.resolve(name + ".psm");
        Run run =
                Run.in(models, "", "train", write(models, name + ".csv", HEADER + rows), "--from-scratch", "-o", model);
        assertThat(run.code()).as(run.err()).isZero();
        return model;
    }

    @Test
    void reportsTheKnownDifferenceOnEveryParagraphSet() throws IOException {
        DevelopmentFiles.all(data);

        JsonNode result = json(weak, strong);

        for (String file : List.of(FRESH, PAGES, "fresh-pages.csv", "languages/sites-dev-labels.csv")) {
            JsonNode set = set(result, file);
            assertThat(set.path("sites").asInt()).as(file).isEqualTo(ARTICLES);
            JsonNode f1 = metric(set, "spam F1");
            assertThat(f1.path("a").asDouble()).isCloseTo(2.0 / 3, within(1e-6));
            assertThat(f1.path("b").asDouble()).isEqualTo(1);
            assertThat(f1.path("interval95").path(0).asDouble()).isCloseTo(1.0 / 3, within(1e-6));
            assertThat(f1.path("conclusion").asText()).isEqualTo("b-better");
            assertThat(metric(set, "spam recall per site").path("difference").asDouble())
                    .isEqualTo(0.5);
            assertThat(metric(set, "on-topic recall").path("conclusion").asText())
                    .isEqualTo("undecided");
        }
        assertThat(result.path("sets")).hasSize(7);
        assertThat(result.path("skipped")).isEmpty();
        assertThat(result.path("speed").findValuesAsText("unit")).containsExactly("MB/s", "MB/s", "ms");
    }

    @Test
    void theTableFitsEightyColumns() throws IOException {
        DevelopmentFiles.all(data);

        String text = compare(strong, weak).out();

        assertThat(text)
                .contains("English articles (fresh-articles.csv): 10 articles, 10 sites\n")
                .contains("  spam F1                1.0000  0.6667  -0.3333  -0.3333 to -0.3333  B worse\n")
                .containsPattern("English, MB/s +[\\d.]+ +[\\d.]+ +[\\d.]+ +[\\d.]+ to [\\d.]+\n");
        assertThat(text.substring(text.indexOf("\n\n")).lines()).allMatch(line -> line.length() <= 80);
    }

    /** Opening a folder as a file fails for every user, including root, even if the bytes would only be hashed. */
    @Test
    void testSetsAreNeverOpenedAndAccuracyIsRepeatable() throws IOException {
        DevelopmentFiles.all(data);
        JsonNode before = json(weak, strong);
        for (String file : List.of(
                "text-news.jsonl.xz",
                "topics/news-pool.jsonl.xz",
                "html/html-dev.jsonl.xz",
                "sealed.bin",
                "train/labels/recent/test.csv",
                "train/labels/recent/topics-test.csv")) {
            Files.createDirectories(data.resolve(file));
        }

        JsonNode after = json(weak, strong);

        assertThat(before.path("skipped"))
                .as("files that the command wants besides the development sets")
                .isEmpty();
        assertThat(after.path("skipped")).isEmpty();
        assertThat(after.path("sets")).hasSize(7).isEqualTo(before.path("sets"));
    }

    @Test
    void measuresTheTopicFilterWithoutBorderlineArticles() throws IOException {
        write(data, TOPICS, DevelopmentFiles.topics());

        JsonNode set = set(json(weak, "built-in"), TOPICS);

        assertThat(set.path("articles").asInt()).isEqualTo(2 * ARTICLES);
        assertThat(values(metric(set, "off-topic dropped"))).containsExactly(0.0, 1.0);
        assertThat(values(metric(set, "geopolitics kept"))).containsExactly(1.0, 1.0);
        assertThat(values(metric(set, "average precision"))).containsExactly(0.5, 1.0);
    }

    @Test
    void markupModelsAreComparedOnPagesOutsideTheHeldOutFold() throws IOException {
        DevelopmentFiles.all(data);

        JsonNode result = json("built-in", markupFile());

        assertThat(result.path("sets")).hasSize(1);
        JsonNode set = set(result, HTML);
        assertThat(set.path("articles").asInt()).isEqualTo(12);
        assertThat(values(metric(set, "word 4-gram F1"))).containsExactly(1.0, 1.0);
        assertThat(set.path("trainedOn")).map(JsonNode::asText).containsExactly("A", "B");
        assertThat(result.path("speed").findValuesAsText("file")).containsExactly(HTML, HTML);
    }

    @Test
    void articlesThatOneModelWasTrainedOnAreExcludedForBoth() throws IOException {
        write(data, PAGES, HEADER + rows("eval", "") + article("training3", ""));

        JsonNode set = set(json("built-in", strong), PAGES);

        assertThat(set.path("articles").asInt()).isEqualTo(ARTICLES);
        assertThat(set.path("excluded")).map(JsonNode::asText).containsExactly("training3");
        assertThat(set.path("trainedOn")).isEmpty();
        assertThat(compare(weak, strong).out()).contains("excluded 1 near-duplicate");
    }

    @Test
    void aSetOfTrainingArticlesIsMarkedAndDecidesNothing() throws IOException {
        write(data, PAGES, HEADER + rows("training", "any"));

        assertThat(compare(weak, strong).out())
                .contains("TRAINING SCORES", "A and B", "+0.3333  training")
                .doesNotContain("better");
    }

    @ParameterizedTest
    @CsvSource({
        "data.sha256.renamed.csv, true",
        "topic.sha256.renamed.csv, true",
        "data.sha256.pages-eval.csv, false",
        "data.sha256.data/pages-eval.csv, false"
    })
    void aFileInTheManifestIsMarkedByItsHashOrName(String key, boolean sameHash) throws IOException {
        Path file = write(data, PAGES, HEADER + rows("eval", ""));
        String hash = sameHash ? Hashes.sha256(Files.readAllBytes(file)) : "0";

        JsonNode set = set(json(weak, withManifest(Map.of(key, hash))), PAGES);

        assertThat(set.path("trainedOn")).map(JsonNode::asText).containsExactly("B");
        assertThat(set.findValuesAsText("conclusion")).containsOnly("training-score");
    }

    @Test
    void unlicensedRowsOfATrainingFileAreUnseenOnlyIfSketchesShowIt() throws IOException {
        write(data, FRESH, HEADER + rows("fresh", "none") + rows("training", "MIT"));
        Map<String, String> manifest = new TreeMap<>(ModelFile.read(strong).manifest());
        manifest.put("data.sha256." + FRESH, "0");

        JsonNode withSketches = set(json(weak, withManifest(manifest)), FRESH);
        manifest.remove(Evaluation.SKETCHES);
        JsonNode withoutSketches = set(json(weak, withManifest(manifest)), FRESH);

        assertThat(withSketches.path("articles").asInt()).isEqualTo(ARTICLES);
        assertThat(withSketches.path("trainedOn")).isEmpty();
        assertThat(withoutSketches.path("trainedOn")).map(JsonNode::asText).containsExactly("B");
    }

    @Test
    void articlesOfOneSiteGetNoInterval() throws IOException {
        write(data, PAGES, HEADER + rows("eval", "").replaceAll("eval\\d\\.example", "one.example"));

        assertThat(compare(weak, strong).out())
                .contains("10 articles, 1 site\n", "too few sites")
                .doesNotContain("better", " to +");
    }

    @Test
    void missingAndUnusableFilesAreNamed() throws IOException {
        write(data, PAGES, HEADER + rows("eval", ""));
        write(data, FRESH, HEADER + rows("licensed", "MIT"));

        assertThat(compare(weak, strong).out())
                .contains(
                        "skipped   fresh-articles.csv: too few usable rows\n",
                        "skipped   topics/topics-dev.jsonl.xz: no such file\n",
                        "skipped   articles-raw.jsonl.gz: no such file\n");
    }

    @Test
    void aFolderWithoutAnySetIsAnError() {
        assertFails(compare(weak, strong), ExitCode.BAD_INPUT, "no usable development set", PAGES);
        assertFails(run(weak, strong, "--development", data.resolve("none")), ExitCode.BAD_INPUT, "not a folder");
    }

    @ParameterizedTest
    @CsvSource({PAGES, TOPICS, HTML, "articles-raw.jsonl.gz"})
    void aDamagedFileIsAnErrorThatNamesIt(String file) throws IOException {
        write(data, FRESH, HEADER + rows("fresh", "none"));
        write(data, file, "{\"id\": \n");

        assertFails(
                compare(weak, strong),
                ExitCode.BAD_INPUT,
                Path.of(file).getFileName().toString());
    }

    @Test
    void aRowWithoutASiteIsAnError() throws IOException {
        write(data, FRESH, HEADER + rows("fresh", "none").replace(",fresh4.example,", ",,"));

        assertFails(compare(weak, strong), ExitCode.BAD_INPUT, FRESH + ":18: no site for article 'fresh4'");
    }

    @Test
    void unsuitableModelsAreRefused() throws IOException {
        Path otherLabels = train("labels", rows("training", "").replace(",spam,", ",advert,"));

        assertFails(compare(weak, otherLabels), ExitCode.UNUSABLE_MODEL, "labels advert, on-topic");
        assertFails(compare(markupFile(), weak), ExitCode.UNUSABLE_MODEL, "weak.psm: a text model");
        assertFails(compare(markupFile(), data.resolve("none.psm")), ExitCode.UNUSABLE_MODEL, "no such model");
    }

    @Test
    void argumentsOfTheOtherFormAreRefused() {
        assertFails(run(weak, strong), ExitCode.WRONG_USAGE, "Missing required parameter: 'DATA'");
        assertFails(run(weak, strong, data, "--development", data), ExitCode.WRONG_USAGE, "DATA");
        assertFails(run(weak, strong, "--development", data, "--by", "article"), ExitCode.WRONG_USAGE, "--by");
    }

    private Path markupFile() throws IOException {
        Path file = data.resolve("markup.psm");
        try (OutputStream out = Files.newOutputStream(file)) {
            MarkupModel.builtIn().write(out);
        }
        return file;
    }

    private Path withManifest(Map<String, String> manifest) throws IOException {
        Path file = data.resolve("changed.psm");
        Model model = ModelFile.read(strong);
        ModelFile.write(model.withManifest(manifest), file);
        return file;
    }

    private Run run(Object... arguments) {
        return Run.in(
                data,
                "",
                Stream.concat(Stream.of("compare"), Stream.of(arguments)).toArray());
    }

    private Run compare(Object a, Object b) {
        return run(a, b, "--development", data);
    }

    private JsonNode json(Object a, Object b) throws IOException {
        Run run = run(a, b, "--development", data, "--json", "-");
        assertThat(run.code()).as(run.err()).isZero();
        return new ObjectMapper().readTree(run.out());
    }

    private static JsonNode set(JsonNode result, String file) {
        return find(result.path("sets"), "file", file);
    }

    private static JsonNode metric(JsonNode set, String name) {
        return find(set.path("metrics"), "name", name);
    }

    private static JsonNode find(JsonNode array, String field, String value) {
        return array.valueStream()
                .filter(item -> item.path(field).asText().equals(value))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + value + " in " + array));
    }

    private static List<Double> values(JsonNode metric) {
        return List.of(metric.path("a").asDouble(), metric.path("b").asDouble());
    }

    private static void assertFails(Run run, int code, String... parts) {
        assertThat(run.code()).as(run.err()).isEqualTo(code);
        assertThat(run.err()).contains(parts);
        assertThat(run.out()).isEmpty();
    }
}
