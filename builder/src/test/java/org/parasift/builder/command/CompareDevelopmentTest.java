package org.parasift.builder.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.parasift.builder.testing.DevelopmentFiles.ARTICLES;
import static org.parasift.builder.testing.DevelopmentFiles.HEADER;
import static org.parasift.builder.testing.DevelopmentFiles.article;
import static org.parasift.builder.testing.DevelopmentFiles.rows;
import static org.parasift.builder.testing.DevelopmentFiles.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.builder.testing.DevelopmentFiles;
import org.parasift.builder.testing.Run;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.model.SelfChecks;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.cli.common.ExitCode;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.text.Hashes;

/** Runs {@code compare --development} on synthetic data, with two linear models whose errors are known. */
@Tag("slow")
@Tag("ci")
class CompareDevelopmentTest {
    private static final String FRESH = "fresh-articles.csv";
    private static final String PAGES = "pages-eval.csv";
    private static final String HTML = "html/html-more.jsonl.xz";
    private static final String TOPICS = "topics/topics-dev.jsonl.xz";
    private static final List<String> TEST_SETS = List.of(
            "text-news.jsonl.xz",
            "topics/news-pool.jsonl.xz",
            "sealed.bin",
            "builder/labels/recent/test.csv",
            "builder/labels/recent/topics-test.csv");

    @TempDir
    static Path models;

    /** Drops the prompt of each article but keeps its notice. */
    private static Path weak;

    /** Drops both. */
    private static Path strong;

    /** Has every development set, and folders in place of the test sets. */
    @TempDir
    static Path full;

    /** The comparison of the weak model with the strong one on {@link #full}, as text and as JSON. */
    private static String table;

    private static JsonNode result;

    @TempDir
    Path data;

    @BeforeAll
    static void trainAndCompareModels() throws IOException {
        String rows = rows("training", "");
        strong = train("strong", rows);
        weak = train("weak", rows.replace(",3,spam,", ",3,on-topic,"));
        for (String file : TEST_SETS) {
            Files.createDirectories(full.resolve(file));
        }
        Path json = models.resolve("result.json");
        Run run = Run.builder(
                models, "compare", weak, strong, "--development", DevelopmentFiles.all(full), "--json", json);
        assertThat(run.code()).as(run.err()).isZero();
        table = run.out();
        result = new ObjectMapper().readTree(json.toFile());
    }

    private static Path train(String name, String rows) throws IOException {
        Path model = models.resolve(name + ".psm");
        Run run = Run.program(
                models, "train", write(models, name + ".csv", HEADER + rows), "--trainer=logistic", "-o", model);
        assertThat(run.code()).as(run.err()).isZero();
        return model;
    }

    @Test
    void reportsTheKnownDifferenceOnEveryParagraphSet() {
        for (String file : List.of(
                FRESH,
                PAGES,
                "fresh-pages.csv",
                "languages/sites-dev-labels.csv",
                "english-sites-labels.csv",
                "languages/more-sites-labels.csv")) {
            JsonNode set = set(result, file);
            assertThat(set.path("sites").asInt()).as(file).isEqualTo(ARTICLES);
            JsonNode f1 = metric(set, "spam F1");
            assertThat(f1.path("a").asDouble()).isCloseTo(2.0 / 3, within(1e-6));
            assertThat(f1.path("b").asDouble()).isEqualTo(1);
            assertThat(f1.path("interval95").path(0).asDouble()).isCloseTo(1.0 / 3, within(1e-6));
            assertThat(f1.path("conclusion").asText()).isEqualTo("b-better");
            assertThat(metric(set, "spam F1 per site").path("difference").asDouble())
                    .isCloseTo(1.0 / 3, within(1e-6));
            assertThat(values(metric(set, "story characters kept"))).containsExactly(1.0, 1.0);
            assertThat(metric(set, "spam recall per site").path("difference").asDouble())
                    .isEqualTo(0.5);
            assertThat(metric(set, "on-topic recall").path("conclusion").asText())
                    .isEqualTo("undecided");
        }
        assertThat(result.path("sets")).hasSize(30);
        assertThat(result.path("speed").findValuesAsText("unit")).containsExactly("MB/s", "MB/s", "ms");
    }

    /** The weak model drops only the repetitions of the notice. */
    @Test
    void countsTheWordsThatStoriesLoseInEachLayout() {
        JsonNode found = named("Statements");
        assertThat(values(metric(found, "words kept"))).containsExactly(440.0 / 524, 410.0 / 524);
        assertThat(values(metric(found, "damaged texts"))).containsExactly(1.0, 10.0);
        assertThat(values(metric(found, "ruined texts"))).containsExactly(1.0, 1.0);
        assertThat(found.path("damagedOnlyByB").findValuesAsText("id"))
                .hasSize(9)
                .doesNotContain("a0");
        assertThat(values(metric(named("Statements, one line"), "words kept"))).startsWith(1.0);
        assertThat(values(metric(named("Statements, wrapped"), "damaged texts")))
                .endsWith(10.0);
        assertThat(table).contains("Translated news (languages/ntrex-dev.jsonl.xz): 13 articles, 2 documents\n");
    }

    @Test
    void scoresUnrelatedParagraphsAsSpamAndDigressionsAsStory() {
        JsonNode set = named("Unrelated, typed");
        assertThat(values(metric(set, "unrelated removed"))).endsWith(1.0);
        assertThat(values(metric(set, "digressions kept"))).containsExactly(1.0, 0.0);
        assertThat(metric(set, "digressions kept").path("storyLoss").asBoolean())
                .isTrue();
        assertThat(values(metric(set, "story kept"))).containsExactly(1.0, 1.0);
    }

    @Test
    void scoresEachGenreSeparately() {
        JsonNode posts = named("Genre, post");
        assertThat(posts.path("articles").asInt()).isEqualTo(2);
        assertThat(metric(posts, "characters kept").path("difference").asDouble())
                .isNegative();
        assertThat(values(metric(posts, "damaged texts"))).containsExactly(0.0, 0.0);
        assertThat(values(metric(posts, "emptied texts"))).containsExactly(0.0, 1.0);
        assertThat(posts.path("damagedOnlyByB").findValuesAsText("id")).containsExactly("a1");

        JsonNode blogs = named("Genre, live blog");
        assertThat(values(metric(blogs, "damaged texts"))).endsWith(1.0);
        assertThat(values(metric(blogs, "emptied texts"))).containsExactly(0.0, 0.0);
    }

    @ParameterizedTest
    @CsvSource({"English sites", "More sites"})
    void scoresOneCopyOfTheStoryPerNotice(String name) {
        JsonNode set = named(name + ", notices");

        assertThat(set.path("articles").asInt()).isEqualTo(2 * ARTICLES);
        assertThat(set.path("sites").asInt()).isEqualTo(ARTICLES);
        assertThat(values(metric(set, "notices removed"))).endsWith(1.0);
        assertThat(set.findValuesAsText("name")).doesNotContain("byline removed");
        assertThat(values(metric(set, "on-topic recall"))).containsExactly(1.0, 1.0);
        assertThat(values(metric(set, "story characters kept"))).containsExactly(1.0, 1.0);
    }

    @Test
    void scoresTheNoticesOfUnlicensedArticlesByKind() throws IOException {
        DevelopmentFiles.sites(data, "source");
        String prose = "The minister said that sanctions and troops at border would end ceasefire talks. ".repeat(3);
        String labels = Files.readString(data.resolve("source-labels.csv")).replace(DevelopmentFiles.NOTICE, prose);
        write(data, FRESH, labels.replace(",sure,", ",licence,").replace(",yes,", ",none,"));

        JsonNode set = find(json(keepingAll(), strong).path("sets"), "name", "English articles, notices");

        assertThat(values(metric(set, "notices removed"))).containsExactly(0.0, 0.5);
        assertThat(values(metric(set, "promo removed"))).containsExactly(0.0, 1.0);
        assertThat(values(metric(set, "furniture removed"))).containsExactly(0.0, 0.0);
        assertThat(changes(set, "spam")).containsExactly(0, ARTICLES);
    }

    @Test
    void scoresASampleOfScrapedTexts() {
        JsonNode set = named("Scraped texts");

        assertThat(set.path("articles").asInt()).isEqualTo(12);
        assertThat(values(metric(set, "damaged texts"))).containsExactly(12.0, 12.0);
        assertThat(values(metric(set, "ruined texts"))).containsExactly(0.0, 0.0);
        assertThat(values(metric(set, "boilerplate removed"))).containsExactly(1.0, 1.0);
        assertThat(set.path("trainedOn")).isEmpty();
    }

    @Test
    void theScrapedTextsOfHeldOutPagesAreNeverScored() throws IOException {
        write(data, PAGES, HEADER + rows("eval", ""));
        DevelopmentFiles.scraped(data, number -> "s2.example");

        assertThat(compare(weak, strong).out()).contains("html/scraped-dev.jsonl.xz: too few usable rows");
    }

    @ParameterizedTest
    @CsvSource({"segments.sha256.scraped-dev.jsonl.xz", "data.sha256.html-dev.jsonl.xz"})
    void scrapedTextsAreTrainingScoresIfAModelHasSeenThemOrTheirPages(String key) throws IOException {
        DevelopmentFiles.scraped(data, number -> "s" + number + ".example");

        assertThat(compare(keepingAll(), withManifest(Map.of(key, "0"))).out())
                .contains("TRAINING SCORES: this set is in the training data of B\n")
                .containsPattern("Scraped texts: damaged texts +0 +12  training\n");
    }

    /** Each inserted headline is the prompt, which both models drop, and each lead is prose, which they keep. */
    @ParameterizedTest
    @CsvSource({"English sites", "More sites"})
    void scoresSplicedAndJoinedArticles(String name) {
        JsonNode spliced = named(name + ", spliced");
        assertThat(spliced.path("articles").asInt()).isEqualTo(3 * ARTICLES);
        assertThat(values(metric(spliced, "spam recall per site"))).containsExactly(0.5, 0.5);
        assertThat(values(metric(spliced, "on-topic recall"))).containsExactly(1.0, 1.0);

        // A linear model keeps or drops a joined article as a whole, and the weak one keeps them all.
        JsonNode joined = named(name + ", one line");
        assertThat(values(metric(joined, "boilerplate removed"))).containsExactly(0.0, 0.7);
        assertThat(values(metric(joined, "story characters kept"))).startsWith(1.0);
        assertThat(metric(joined, "story characters kept").path("b").asDouble()).isCloseTo(0.3, within(0.02));
    }

    @ParameterizedTest
    @CsvSource({"English sites", "More sites"})
    void onlyTheSimpleRuleRemovesARecurringLineThatLooksLikeStory(String name) {
        assertThat(values(metric(named(name + ", templates"), "spam F1"))).containsExactly(2.0 / 3, 1.0);
        assertThat(values(metric(named(name + ", simple rule"), "spam F1"))).containsExactly(1.0, 1.0);
        assertThat(values(metric(named(name + ", simple rule"), "on-topic recall")))
                .containsExactly(1.0, 1.0);
    }

    @Test
    void templatesRemoveWhatTheModelAloneKeeps() throws IOException {
        DevelopmentFiles.sites(data, "english-sites");

        JsonNode sets = json(keepingAll(), strong).path("sets");

        assertThat(values(metric(find(sets, "name", "English sites"), "spam F1")))
                .containsExactly(0.0, 1.0);
        assertThat(values(metric(find(sets, "name", "English sites, templates"), "spam F1")))
                .containsExactly(1.0, 1.0);
    }

    @Test
    void theOutputEndsWithTheRowsOnWhichBIsWorse() throws IOException {
        // The strong model drops the notice, which is story in one article of the first set and in all of the second.
        write(data, FRESH, HEADER + rows("fresh", "none").replace("fresh0,3,spam,", "fresh0,3,on-topic,"));
        write(data, PAGES, HEADER + rows("eval", "").replace(",3,spam,", ",3,on-topic,"));

        String text = compare(weak, strong).out();

        assertThat(text.substring(text.indexOf("B is worse on")).replaceAll(" +[\\d.]{6}", ""))
                .isEqualTo("""
                B is worse on 9 rows                                       A       B

                Story loss, significant
                  English page text: on-topic recall
                  English page text: story characters kept

                Story loss, not significant
                  English articles: on-topic recall
                  English articles: story characters kept
                  English articles, one line: story characters kept

                Other rows, significant
                  English page text: spam F1
                  English page text: spam F1 per site
                  English page text: average precision

                Other rows, not significant
                  English articles: average precision
                """);
        assertThat(text).contains("  English page text: on-topic recall                  1.0000  0.6667\n");
        assertThat(result.path("worse").path(0).toString())
                .startsWith("{\"set\":\"Statements\",\"file\":\"statements.jsonl.xz\",\"name\":\"words kept\"")
                .endsWith("\"conclusion\":\"b-worse\",\"significant\":true,\"storyLoss\":true}");
    }

    @Test
    void countsChangedDecisionsThatCancelInTheMetrics() throws IOException {
        // Only the weak model keeps the notice, and only this one keeps the prompt.
        Path opposite = train("opposite", rows("training", "").replace(",2,spam,", ",2,on-topic,"));
        String rows = rows("eval", "")
                .replaceAll("(eval[01],2),spam,", "$1,on-topic,")
                .replaceAll("(eval[23],3),spam,", "$1,on-topic,");
        write(data, PAGES, HEADER + rows);

        JsonNode set = set(json(weak, opposite), PAGES);

        assertThat(metric(set, "on-topic recall").path("difference").asDouble()).isZero();
        assertThat(changes(set, "story")).containsExactly(2, 2);
        assertThat(changes(set, "spam")).containsExactly(8, 8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            English articles         |  0 | 10
            English sites, spliced   |  0 |  0
            English sites, templates |  0 | 10
            Unrelated, typed         | 10 |  0
            """)
    void countsTheChangedLinesOfEachForm(String name, int storyNewlyWrong, int spamNewlyRight) {
        JsonNode set = named(name);

        assertThat(set.path("changedDecisions").path("unit").asText()).isEqualTo("line");
        assertThat(changes(set, "story")).containsExactly(storyNewlyWrong, 0);
        assertThat(changes(set, "spam")).containsExactly(0, spamNewlyRight);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Statements", "English sites, one line", "English sites, simple rule", "HTML pages"})
    void setsWithoutAModelsDecisionPerLabelHaveNoCounts(String name) {
        assertThat(named(name).has("changedDecisions")).isFalse();
    }

    @Test
    void theTableFitsEightyColumns() {
        assertThat(table)
                .contains("English articles (fresh-articles.csv): 10 articles, 10 sites\n")
                .contains("  spam F1                0.6667  1.0000  +0.3333  +0.3333 to +0.3333  B better\n")
                .contains("  damaged texts               1      10       +9           +7 to +10  B worse\n")
                .contains("  story lines: 0 newly wrong, 0 newly right\n  spam lines: 0 newly wrong, 10 newly right\n")
                .contains("  geopolitics articles: ", "  off-topic articles: ")
                .contains("    B keeps 87%, A 94% of a1\n")
                .containsPattern("English, MB/s +[\\d.]+ +[\\d.]+ +[\\d.]+ +[\\d.]+ to [\\d.]+\n");
        assertThat(table.substring(table.indexOf("\n\n")).lines()).allMatch(line -> line.length() <= 80);
    }

    /** Opening a folder as a file fails for every user, including root, even if the bytes would only be hashed. */
    @Test
    void testSetsAreNeverOpened() {
        assertThat(TEST_SETS).allMatch(file -> Files.isDirectory(full.resolve(file)));
        assertThat(result.path("skipped")).isEmpty();
    }

    @Test
    void oneThreadGivesTheSameAccuracy() throws Exception {
        DevelopmentFiles.sites(data, "english-sites");
        write(data, "statements.jsonl.xz", DevelopmentFiles.stories(ARTICLES));

        // Parallel streams run in the pool of the thread that starts them.
        ForkJoinPool oneThread = new ForkJoinPool(1);
        JsonNode again = oneThread.submit(() -> json(weak, strong)).get();
        oneThread.shutdown();

        assertThat(again.path("sets"))
                .hasSize(9)
                .allMatch(set -> set.equals(named(set.path("name").asText())));
    }

    @Test
    void measuresTheTopicFilterWithoutBorderlineArticles() throws IOException {
        write(data, TOPICS, DevelopmentFiles.topics());

        JsonNode set = set(json(weak, "built-in"), TOPICS);

        assertThat(set.path("articles").asInt()).isEqualTo(2 * ARTICLES);
        assertThat(values(metric(set, "off-topic dropped"))).containsExactly(0.0, 1.0);
        assertThat(values(metric(set, "geopolitics kept"))).containsExactly(1.0, 1.0);
        assertThat(values(metric(set, "average precision"))).containsExactly(0.5, 1.0);
        assertThat(set.path("changedDecisions").path("unit").asText()).isEqualTo("article");
        assertThat(changes(set, "story")).containsExactly(0, 0);
        assertThat(changes(set, "spam")).containsExactly(0, ARTICLES);
    }

    @Test
    void markupModelsAreComparedOnPagesOutsideTheHeldOutFold() throws IOException {
        write(data, HTML, DevelopmentFiles.pages());
        write(data, PAGES, HEADER + rows("eval", ""));

        JsonNode markup = json("built-in", markupFile());

        assertThat(markup.path("sets")).hasSize(1);
        JsonNode set = set(markup, HTML);
        assertThat(set.path("articles").asInt()).isEqualTo(12);
        assertThat(values(metric(set, "word 4-gram F1"))).containsExactly(1.0, 1.0);
        assertThat(set.path("trainedOn")).map(JsonNode::asText).containsExactly("A", "B");
        assertThat(markup.path("speed").findValuesAsText("file")).containsExactly(HTML, HTML);
    }

    @Test
    void articlesThatOneModelWasTrainedOnAreExcludedForBoth() throws IOException {
        write(data, PAGES, HEADER + rows("eval", "") + article("training3", ""));

        JsonNode set = set(json(withManifest(Map.of()), strong), PAGES);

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
        manifest.remove(TrainedOn.SKETCHES);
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
                .doesNotContain("better", " to +")
                .endsWith("\nB is worse on no row.\n");
    }

    @Test
    void missingAndUnusableFilesAreNamed() throws IOException {
        write(data, PAGES, HEADER + rows("eval", ""));
        write(data, FRESH, HEADER + rows("licensed", "MIT"));

        assertThat(compare(weak, strong).out())
                .containsOnlyOnce("skipped   fresh-articles.csv: too few usable rows\n")
                .containsOnlyOnce("skipped   languages/more-sites-labels.csv: no such file\n")
                .contains(
                        "skipped   html/html-dev.jsonl.xz: no such file\n",
                        "skipped   topics/topics-dev.jsonl.xz: no such file\n",
                        "skipped   articles-raw.jsonl.gz: no such file\n");
    }

    @Test
    void aFolderWithoutAnySetIsAnError() {
        assertFails(compare(weak, strong), ExitCode.BAD_INPUT, "no usable development set", PAGES);
        assertFails(run(weak, strong, "--development", data.resolve("none")), ExitCode.BAD_INPUT, "not a folder");
    }

    @ParameterizedTest
    @CsvSource({PAGES, TOPICS, HTML, "statements.jsonl.xz", "genres.jsonl.xz", "articles-raw.jsonl.gz"})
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
        Path markup = markupFile();

        assertFails(compare(weak, otherLabels), ExitCode.UNUSABLE_MODEL, "labels advert, on-topic");
        assertFails(compare(markup, weak), ExitCode.UNUSABLE_MODEL, "weak.psm: a text model");
        assertFails(compare(markup, data.resolve("none.psm")), ExitCode.UNUSABLE_MODEL, "no such model");
    }

    @Test
    void argumentsOfTheOtherFormAreRefused() {
        assertFails(run(weak, strong), ExitCode.WRONG_USAGE, "Missing required option: '--development");
        assertFails(run(weak, strong, data, "--development", data), ExitCode.WRONG_USAGE, data.toString());
        assertFails(run(weak, strong, "--development", data, "--by", "article"), ExitCode.WRONG_USAGE, "--by");
    }

    private Path markupFile() throws IOException {
        Path file = data.resolve("markup.psm");
        try (OutputStream out = Files.newOutputStream(file)) {
            MarkupModel.builtIn().write(out);
        }
        return file;
    }

    /** Returns the strong model with probabilities of at most 0.8 and a drop threshold of 1. */
    private Path keepingAll() throws IOException {
        Path file = data.resolve("keeping.psm");
        Calibration doubt = new Calibration.Isotonic(List.of(0.0, 1.0), List.of(0.2, 0.8));
        Model doubting =
                SelfChecks.record(ModelLabels.of(ModelFile.read(strong)).withCalibration(doubt), List.of());
        ModelFile.write(doubting.withPolicy(new DecisionPolicy("spam", 1, 1)), file);
        return file;
    }

    private Path withManifest(Map<String, String> manifest) throws IOException {
        Path file = data.resolve("changed.psm");
        Model model = ModelFile.read(strong);
        ModelFile.write(model.withManifest(manifest), file);
        return file;
    }

    private Run run(Object... arguments) {
        return Run.builder(
                data, Stream.concat(Stream.of("compare"), Stream.of(arguments)).toArray());
    }

    private Run compare(Object a, Object b) {
        return run(a, b, "--development", data);
    }

    private JsonNode json(Object a, Object b) throws IOException {
        Run run = run(a, b, "--development", data, "--json", "-");
        assertThat(run.code()).as(run.err()).isZero();
        return new ObjectMapper().readTree(run.out());
    }

    private static JsonNode set(JsonNode comparison, String file) {
        return find(comparison.path("sets"), "file", file);
    }

    private static JsonNode named(String name) {
        return find(result.path("sets"), "name", name);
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

    /** Returns the numbers of newly wrong and newly right decisions. */
    private static List<Integer> changes(JsonNode set, String label) {
        JsonNode counts = set.required("changedDecisions").required(label);
        return List.of(
                counts.required("newlyWrong").asInt(),
                counts.required("newlyRight").asInt());
    }

    private static void assertFails(Run run, int code, String... parts) {
        assertThat(run.code()).as(run.err()).isEqualTo(code);
        assertThat(run.err()).contains(parts);
        assertThat(run.out()).isEmpty();
    }
}
