package org.parasift.train.internal.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.train.Runs;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.InputException;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Intervals;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.eval.ScoresJson;
import org.parasift.train.internal.fit.FitterTest;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingData;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.TrainingOutput;
import org.tribuo.Tribuo;

class ScratchRouteTest {
    private static final Path SEEDS = Path.of(System.getProperty("parasift.root", ".."), "seeds");

    @TempDir
    Path folder;

    private ParagraphClassifier reloaded(Outcome outcome) throws IOException {
        return ParagraphClassifier.load(
                Runs.save(outcome, folder.resolve("m.psm")).model());
    }

    @Test
    void progressNeverGoesBackAfterTheCandidates() throws IOException {
        Map<String, Double> steps = new LinkedHashMap<>();
        Runs.train(
                Runs.read(SEEDS.resolveSibling("docs/examples/sections.csv")),
                TrainingOptions.builder().addTrainer(TrainerSpec.USUAL).addTrainer(TrainerSpec.parse("naive-bayes")),
                (what, done, of) -> steps.putIfAbsent(what, (double) done / of));

        assertThat(steps.keySet())
                .anyMatch(step -> step.startsWith("trying 2 "))
                .last()
                .isEqualTo("completing the model");
        assertThat(List.copyOf(steps.values())).isSorted();
    }

    @Test
    void manyLabelsReportSteadyProgress() throws IOException {
        StringBuilder table = new StringBuilder("label,text\n");
        FitterTest.rows(2000, 100).forEach(row -> table.append(row.label() + "," + row.text() + "\n"));
        List<Double> fractions = new ArrayList<>();

        Runs.train(
                Runs.read(Files.writeString(folder.resolve("rows.csv"), table)),
                TrainingOptions.builder(),
                new Progress() {
                    @Override
                    public void step(String what, int done, int of) {
                        advance(what, done, of);
                    }

                    @Override
                    public void advance(String what, int done, int of) {
                        fractions.add((double) done / of);
                    }
                });

        assertThat(fractions).isSorted().anyMatch(fraction -> fraction > 0 && fraction < 0.9);
    }

    @Test
    void theSeedsTrainAndScoreOnHeldOutClusters() throws IOException {
        List<String> steps = new ArrayList<>();
        Outcome.SingleLabel result =
                Runs.train(Runs.read(SEEDS), Runs.oneTrainer(), (what, done, of) -> steps.add(what));
        TrainingOutput files = Runs.save(result, folder.resolve("deep/er/model.psm"));
        assertThat(result.split().folds()).isEqualTo(4);
        assertThat(result.evaluation().scored()).isEqualTo(99);
        assertThat(result.evaluation().scores().accuracy()).isGreaterThan(0.75);
        assertThat(result.warnings())
                .map(String::valueOf)
                .hasSize(2)
                .first()
                .asString()
                .startsWith("a model from scratch can remove");
        assertThat(result.warnings().get(1).toString()).startsWith("99 paragraphs are too few");
        assertThat(steps).startsWith("cross-validating", "fold 1 of 4").endsWith("completing the model");
        JsonNode metrics = new ObjectMapper().readTree(files.metrics().toFile());
        assertThat(metrics.get("scored").asInt()).isEqualTo(99);
        assertThat(metrics.get("baselines")
                        .get("two-line rule")
                        .get("perLabel")
                        .get("spam")
                        .get("f1")
                        .asDouble())
                .isEqualTo(0.978723);
        JsonNode manifest = new ObjectMapper().readTree(files.manifest().toFile());
        assertThat(manifest.get("data.sha256.labels.csv").asText()).hasSize(64);
        assertThat(manifest.get("trainer").asText()).isEqualTo(TrainerSpec.USUAL.toString());
        assertThat(manifest.get("calibration").asText()).contains("log loss on 4 held-out folds: none ");
        assertThat(manifest.get("version.tribuo").asText()).isEqualTo(Tribuo.VERSION);
        assertThat(manifest.get("version.parasift").asText()).matches("\\d.*");
        assertThat(ModelFile.read(files.model()).manifest())
                .containsAllEntriesOf(new ObjectMapper()
                        .convertValue(manifest, new com.fasterxml.jackson.core.type.TypeReference<>() {}));
        assertThat(ParagraphClassifier.load(files.model()).strongestWords("spam"))
                .isNotEmpty();
    }

    @Test
    void theSameCommandTwiceGivesTheSameBytes() throws IOException {
        Runs.save(Runs.fromScratch(SEEDS), folder.resolve("a/model.psm"));
        Runs.save(Runs.fromScratch(SEEDS), folder.resolve("b/model.psm"));
        for (String name : List.of("model.psm", "model.manifest.json", "model.metrics.json")) {
            assertThat(folder.resolve("a").resolve(name))
                    .hasSameBinaryContentAs(folder.resolve("b").resolve(name));
        }
        try (Stream<Path> files = Files.list(folder.resolve("a"))) {
            assertThat(files).hasSize(3);
        }
    }

    @Test
    void anyLabelledCsvTrainsAndEvaluates() throws IOException {
        StringBuilder rows = new StringBuilder("topic,body,ignored\n");
        for (int i = 0; i < 90; i++) {
            rows.append(List.of(
                            "sport,the team scored goal number ",
                            "world,the minister signed treaty ",
                            "tech,a chip of ")
                    .get(i % 3));
            rows.append(i).append(",x\n");
        }
        Path csv = Files.writeString(folder.resolve("rows.csv"), rows);
        CsvColumns columns = CsvColumns.USUAL.withLabel("topic").withText("body");
        TrainingData data = TrainingData.of(CorpusReader.readCsv(csv, columns), columns);
        TrainingOptions.Builder options = TrainingOptions.builder().addTrainer(TrainerSpec.parse("liblinear"));
        Outcome.SingleLabel result = Runs.train(data, options, Progress.NONE);
        assertThat(result.evaluation().scores().labels()).containsExactly("sport", "tech", "world");
        assertThat(result.evaluation().scores().accuracy()).isEqualTo(1);
        assertThat(result.warnings())
                .map(String::valueOf)
                .singleElement()
                .asString()
                .startsWith("90 texts are too few");
        Evaluation again = Evaluation.of(reloaded(result), CorpusReader.readCsv(csv, columns));
        assertThat(again.scores().accuracy()).isEqualTo(1);
        Outcome.SingleLabel compact = Runs.train(data, options.maxFeatures(20), Progress.NONE);
        assertThat(FeatureWeights.of(compact.model()).size()).isEqualTo(20);
        assertThat(compact.evaluation().scores().accuracy()).isEqualTo(1);
        assertThat(reloaded(compact).strongestWords("sport")).isNotEmpty();
    }

    @Test
    void aLabelTheModelDoesNotKnowIsTold() throws IOException {
        Outcome.SingleLabel result = Runs.fromScratch(SEEDS);
        Path csv = Files.writeString(folder.resolve("rows.csv"), "label,text\nspam,one\nspma,two\n");
        ParagraphClassifier classifier = reloaded(result);
        assertThatThrownBy(() -> Evaluation.of(classifier, CorpusReader.readCsv(csv, CsvColumns.USUAL)))
                .isInstanceOf(InputException.class)
                .hasMessage(csv + ":3: label 'spma' (expected a label of the model: on-topic, spam)");
    }

    @Test
    void copiesOfTrainingArticlesAreNamedAndNotScored() throws IOException {
        Outcome.SingleLabel result = Runs.fromScratch(SEEDS);
        ParagraphClassifier classifier = reloaded(result);
        String seed =
                result.corpus().articles().get(4).text().replace("\n", " ").replace("\"", "");
        Path csv = Files.writeString(
                folder.resolve("rows.csv"),
                "article,paragraph,label,text\nold,0,spam,\"" + seed + "\"\nnew,0,spam,Follow us\n"
                        + "new,1,on-topic,It rained in the north.\n");
        Evaluation evaluation = Evaluation.of(classifier, CorpusReader.readCsv(csv, CsvColumns.USUAL));
        assertThat(evaluation.leaked()).containsExactly("old");
        assertThat(evaluation.scored()).isEqualTo(2);
        assertThat(evaluation.paragraphs()).isEqualTo(3);
        assertThat(evaluation.onTrainingData()).isFalse();
        assertThat(ScoresJson.of(evaluation).get("leaked").get("count").asInt()).isEqualTo(1);
    }

    @Test
    void whereAllArticlesAreCopiesTheyAreScoredAndItIsSaid() throws IOException {
        Outcome.SingleLabel result = Runs.fromScratch(SEEDS);
        Evaluation evaluation = Evaluation.of(reloaded(result), CorpusReader.readSeeds(SEEDS));
        assertThat(evaluation.onTrainingData()).isTrue();
        assertThat(evaluation.leaked()).hasSize(5);
        assertThat(evaluation.scored()).isEqualTo(99);
        Evaluation quick = Evaluation.of(reloaded(result), CorpusReader.readSeeds(SEEDS), Intervals.OF_COUNTS);
        assertThat(quick.scores())
                .usingRecursiveComparison()
                .ignoringFields("intervals")
                .isEqualTo(evaluation.scores());
        assertThat(evaluation.scores().intervals())
                .containsAllEntriesOf(quick.scores().intervals());
        assertThat(quick.baselines().values())
                .hasSize(3)
                .allSatisfy(rule -> assertThat(rule.intervals()).isEmpty());
    }

    @Test
    void nothingIsWrittenWhenTheDataIsBad() throws IOException {
        Path csv = Files.writeString(folder.resolve("rows.csv"), "label,text\nspam,one\n");
        Path output = folder.resolve("out/m.psm");
        assertThatThrownBy(() -> Runs.save(Runs.fromScratch(csv), output)).isInstanceOf(InputException.class);
        assertThat(output.getParent()).doesNotExist();
    }

    @Test
    void twoArticlesWithALabelEachStillEnd() throws IOException {
        Path csv = Files.writeString(
                folder.resolve("rows.csv"),
                "article,paragraph,label,text\na,0,spam,follow us\nb,0,on-topic,It rained.\n");
        Outcome.SingleLabel result = Runs.fromScratch(csv);
        assertThat(result.evaluation().scores().accuracy()).isZero();
        assertThat(result.warnings())
                .map(String::valueOf)
                .anyMatch(warning -> warning.equals(
                        "fold 1 holds out all rows of a label, so its scores are those of a constant prediction."));
    }

    /** Twelve stories, each on twenty sites below a line of the site; the label of a paragraph is that of its copies. */
    @Test
    @Tag("slow")
    void tossedLabelsCannotBeLearnedHoweverOftenAStoryIsCopied() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        List<String> story = new ArrayList<>();
        StringBuilder rows = new StringBuilder("article,paragraph,label,text\n");
        for (int i = 0; i < 240; i++) {
            if (i % 20 == 0) {
                story.clear();
                for (int p = 0; p < 10; p++) {
                    story.add(toss(random) + "," + words(random, 20));
                }
            }
            rows.append(i).append(",0,").append(toss(random)).append(',').append(words(random, 8));
            for (int p = 0; p < story.size(); p++) {
                rows.append('\n')
                        .append(i)
                        .append(',')
                        .append(p + 1)
                        .append(',')
                        .append(story.get(p));
            }
            rows.append('\n');
        }
        Path csv = Files.writeString(folder.resolve("rows.csv"), rows);
        Outcome.SingleLabel result = Runs.fromScratch(csv);
        assertThat(result.split().groups()).isEqualTo(12);
        assertThat(result.evaluation().scores().accuracy()).isBetween(0.4, 0.6);
    }

    private static String toss(SplittableRandom random) {
        return random.nextBoolean() ? "spam" : "on-topic";
    }

    private static String words(SplittableRandom random, int count) {
        return random.ints(count, 0, 3000)
                .mapToObj(word -> "w" + Integer.toString(word, 26))
                .collect(Collectors.joining(" "));
    }

    @Test
    void whereNothingCanBeHeldOutItIsSaid() throws IOException {
        Path csv = Files.writeString(
                folder.resolve("rows.csv"),
                "article,paragraph,label,text\na,0,spam,follow us\na,1,on-topic,It rained.\n");
        Outcome.SingleLabel result = Runs.fromScratch(csv);
        assertThat(result.warnings())
                .map(String::valueOf)
                .anyMatch(warning -> warning.startsWith("all 1 articles form one group, so nothing could be held out")
                        && warning.endsWith("those of a constant prediction."));
    }

    @Test
    void severalLabelsInACellAreRefusedWithTheWayAround() throws IOException {
        Path csv = Files.writeString(
                folder.resolve("rows.csv"), "label,text\nsport,one\nworld,two\n\"world, sport\",three\n");
        assertThatThrownBy(() -> Runs.save(Runs.fromScratch(csv), folder.resolve("m.psm")))
                .isInstanceOf(InputException.class)
                .hasMessage(csv + ":4: several labels for one text, 'world, sport' (expected one label; to allow"
                        + " several, train with Training.ofMultiLabel)");
    }

    @Test
    void aFolderIsNoModelFile() throws IOException {
        Path output = Files.createDirectory(folder.resolve("m.psm"));
        assertThatThrownBy(() -> Runs.save(Runs.fromScratch(SEEDS), output))
                .isInstanceOf(InputException.class)
                .hasMessage(output + ": a folder (expected a file to write the model to)");
    }

    @Test
    void dataWithoutASureRowCannotBeScored() throws IOException {
        Outcome.SingleLabel result = Runs.fromScratch(SEEDS);
        Path csv = Files.writeString(folder.resolve("rows.csv"), "label,sure,text\nspam,no,Follow us\n");
        ParagraphClassifier classifier = reloaded(result);
        assertThatThrownBy(() -> Evaluation.of(classifier, CorpusReader.readCsv(csv, CsvColumns.USUAL)))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("no rows to score");
    }
}
