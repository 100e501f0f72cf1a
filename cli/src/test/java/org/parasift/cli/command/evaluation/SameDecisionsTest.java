package org.parasift.cli.command.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.Run;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.fit.Fitter;

/** On random labelled articles, every command that scores a model counts exactly the paragraphs that {@code clean} removes. */
class SameDecisionsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Lines that trigger the rules for single lines, other languages and unknown words. */
    private static final List<String> ODD_LINES = List.of(
            "Iran and US resume talks in Geneva",
            "Ceasefire holds for a third day",
            "Ten autumn recipes you will love",
            "Striker scores twice as United win the cup",
            "Read more",
            "Die Regierung hat am Dienstag erkl\u00e4rt, dass die Gespr\u00e4che mit dem Nachbarland weitergehen werden.",
            "\u041f\u043e\u0434\u043f\u0438\u0448\u0438\u0442\u0435\u0441\u044c \u043d\u0430 \u043d\u0430\u0441",
            "zxqv wklpt");

    private static final List<String> TITLES = List.of(
            "",
            "NATO allies agree on sanctions as troops mass at the border",
            "Football: the best goals, recipes and films of the season");

    private final Path root;
    private final Path data;

    /** The actual label of each paragraph, by article ID and index. */
    private final Map<String, String> labels = new HashMap<>();

    private final Map<String, String> texts = new HashMap<>();

    private record Dropped(int all, int spam) {
        static Dropped of(JsonNode json) {
            return new Dropped(
                    json.required("dropped").asInt(),
                    json.required("droppedSpam").asInt());
        }
    }

    SameDecisionsTest(@TempDir Path root) {
        this.root = root;
        this.data = root.resolve("data.csv");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void commandsScoreWhatCleanRemoves(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        writeArticles(random);
        Path news = root.resolve("news.psm");
        Model builtIn = ParagraphClassifier.builtIn().model();
        // Without the manifest, the seeds do not count as training data.
        ModelFile.write(
                builtIn.withPolicy(new DecisionPolicy("spam", 0.1, random.nextDouble(0.2, 0.45)))
                        .withManifest(Map.of()),
                news);
        Path linear = root.resolve("linear.psm");
        Model fitted = Fitter.fit(CorpusReader.readSeeds(Run.SEEDS).counted(), Recipe.texts(), TrainerSpec.USUAL, seed);
        ModelFile.write(fitted.withPolicy(new DecisionPolicy("spam", 0.05, 0.05)), linear);

        JsonNode comparison = json("compare", news, linear, data).path("f1");
        long spam = labels.values().stream().filter("spam"::equals).count();
        for (Path model : List.of(news, linear)) {
            Dropped removed = removedBy(model);
            Path report = root.resolve("report.html");
            JsonNode decisions =
                    json("evaluate", data, "-m", model, "--report", report).path("decisions");
            assertThat(Dropped.of(decisions)).as("evaluate").isEqualTo(removed);
            assertThat(Files.readString(report).replaceAll("(\\s*<[^>]*>\\s*)+", " "))
                    .contains("DROP " + removed.all + " " + removed.spam + " " + (removed.all - removed.spam));
            assertThat(comparison.path(model.equals(news) ? "a" : "b").asDouble())
                    .as("compare")
                    .isCloseTo(2.0 * removed.spam / (removed.all + spam), within(1e-9));

            Path tuned = root.resolve("tuned.psm");
            JsonNode tuning = json("tune", data, "-m", model, "--min-kept", 0.6, "--anyway", "-o", tuned);
            assertThat(Dropped.of(tuning)).as("tune").isEqualTo(removedBy(tuned));
        }
        for (Path model : List.of(news, linear)) {
            double threshold = ModelFile.read(model).policy().drop();
            assertThat(Run.in(root, "", "classify", data, "-m", model, "--to", "csv")
                            .out()
                            .lines()
                            .map(line -> line.split(",", -1)))
                    .as("the data must contain a line above the threshold of %s that a rule protects", model)
                    .anyMatch(row -> row[6].equals("REVIEW")
                            && (row[4].equals("spam") ? Double.parseDouble(row[5]) : 1 - Double.parseDouble(row[5]))
                                    > threshold);
        }
    }

    private void writeArticles(SplittableRandom random) throws IOException {
        List<Example> seeds = CorpusReader.readSeeds(Run.SEEDS).counted();
        try (CSVPrinter csv = new CSVPrinter(Files.newBufferedWriter(data), CSVFormat.DEFAULT)) {
            csv.printRecord("article", "paragraph", "label", "headline", "text");
            for (int article = 0; article < 150; article++) {
                int length = random.nextBoolean() ? 1 : random.nextInt(2, 6);
                int first = random.nextInt(seeds.size() - length);
                String title = TITLES.get(random.nextInt(TITLES.size()));
                for (int p = 0; p < length; p++) {
                    Example row = seeds.get(first + p);
                    String text = random.nextInt(3) == 0 ? ODD_LINES.get(random.nextInt(ODD_LINES.size())) : row.text();
                    labels.put("a" + article + " " + p, row.label());
                    texts.put("a" + article + " " + p, text.strip());
                    csv.printRecord("a" + article, p, row.label(), title, text);
                }
            }
        }
    }

    private JsonNode json(Object... args) throws IOException {
        Run run = Run.in(
                root,
                "",
                Stream.concat(Stream.of(args), Stream.of("--json", "-")).toArray());
        assertThat(run.code()).as(run.err()).isZero();
        return JSON.readTree(run.out());
    }

    private Dropped removedBy(Path model) throws IOException {
        Path log = root.resolve("removed.jsonl");
        Run run = Run.in(root, "", "clean", data, "-m", model, "--removed", log);
        assertThat(run.code()).as(run.err()).isZero();
        List<String> removed = new ArrayList<>();
        for (String line : Files.readAllLines(log)) {
            JsonNode record = JSON.readTree(line);
            for (JsonNode span : record.path("spans")) {
                String paragraph = record.path("id").asText() + " " + span.path("index");
                // A paragraph that loses only a segment is kept.
                if (span.path("text").asText().strip().equals(texts.get(paragraph))) {
                    removed.add(labels.get(paragraph));
                }
            }
        }
        return new Dropped(removed.size(), Collections.frequency(removed, "spam"));
    }
}
