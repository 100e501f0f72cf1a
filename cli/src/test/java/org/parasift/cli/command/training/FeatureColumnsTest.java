package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.Explanation;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Reason;
import org.parasift.cli.Run;
import org.parasift.train.Training;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.eval.Evaluation;

/** The texts are noise. The label follows from a category, a number and a word of the title. */
class FeatureColumnsTest {
    private static final List<String> COLUMNS = List.of("desk", "price", "title");
    private static final List<String> WORDS = List.of("market team city plan report week people talks".split(" "));
    private static final Map<String, String> COSTLY = Map.of("desk", "world", "price", "95", "title", "city plan");

    @TempDir
    static Path dir;

    private static Path train;
    private static Path test;
    private static Path model;

    @BeforeAll
    static void trainWithColumns() throws IOException {
        train = table("train.csv", 1);
        test = table("test.csv", 2);
        model = trained("model.psm", train);
    }

    @Test
    void theColumnsGiveWhatTheTextCannot() throws IOException {
        assertThat(accuracy(model)).isGreaterThan(0.9);
        Path plain = dir.resolve("plain.psm");
        succeed("train", train, "-o", plain);
        assertThat(accuracy(plain)).isLessThan(0.5);
        assertThat(succeed("compare", plain, model, test).out()).contains("B");
        assertThat(succeed("evaluate", test, "-m", model).out()).containsPattern("accuracy (0\\.9|1\\.0)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--trainer=naive-bayes", "--compact=200", "--trainer-config=train/configs/sgd.xml"})
    void otherTrainersUseThemToo(String option) throws IOException {
        String argument = option.replace("train/", Run.PROJECT + "/train/");
        assertThat(accuracy(trained("other.psm", train, argument))).isGreaterThan(0.7);
    }

    @Test
    void aTextWithOtherCellsIsNoRepetitionWhateverTheCaseOfTheHeader() throws IOException {
        Path rows = Files.writeString(dir.resolve("unlabelled.csv"), """
                Text,Desk,Price,Title
                a new text,world,95,city plan
                a new text,world,5,city plan
                a new text,world,5,city plan
                """);
        assertThat(succeed("predict", rows, "-m", model, "--most-doubtful=3")
                        .out()
                        .lines())
                .hasSize(3)
                .anyMatch(line -> line.contains(",95,"))
                .anyMatch(line -> line.contains(",5,"));
    }

    @Test
    void javaTrainsTheSameModelAndNeedsTheSameColumns() throws IOException {
        ParagraphClassifier loaded = ParagraphClassifier.load(model);
        assertThat(loaded.featureColumns()).isEqualTo(COLUMNS);
        assertThat(Training.of(corpus(train, COLUMNS)).run().classifier().classifyText("talks", COSTLY))
                .isEqualTo(loaded.classifyText("talks", COSTLY));
        Explanation explanation = loaded.explainText("talks", COSTLY);
        assertThat(explanation.verdict().label()).isEqualTo("costly");
        assertThat(explanation.reasons()).anyMatch(reason -> reason.feature().startsWith("column:price"));
        assertThat(explanation.reasons().stream()
                        .mapToDouble(Reason::contribution)
                        .sum())
                .isCloseTo(explanation.score(), within(1e-6));
        assertThatThrownBy(() -> loaded.classifyText("talks"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("no column 'desk'");
    }

    @Test
    void severalLabelsPerTextWork() throws IOException {
        Path tags = trained("tags.psm", train, "--multi-label");
        MultiLabelClassifier classifier = MultiLabelClassifier.load(tags);
        assertThat(classifier.predict("talks", COSTLY).labels()).containsExactly("costly");
        assertThatThrownBy(() -> classifier.predict("talks")).hasMessageContaining("no column 'desk'");
        assertThat(succeed("evaluate", test, "-m", tags).out()).containsPattern("0\\.9\\d\\d");
        Path row = Files.writeString(dir.resolve("row.csv"), "text,desk,price,title\ntalks,sport,3,city\n");
        assertThat(succeed("predict", row, "-m", tags, "--to", "labels").out()).isEqualTo("sport\n");
        assertThat(succeed("explain", row, "-m", tags).out()).contains("desk");
    }

    @Test
    void aFileAsPeopleSaveItGivesTheSamePredictions() throws IOException {
        Path plain = Files.writeString(dir.resolve("a.csv"), "text,desk,price,title\ntalks,world,51.5,\n");
        Path excel = Files.writeString(dir.resolve("b.csv"), "Title;PRICE;Desk;Text\r\nNA;51,50;World ;talks\r\n");
        Path json = Files.writeString(
                dir.resolve("c.jsonl"),
                "{\"text\": \"talks\", \"desk\": \"world\", \"price\": 51.5, \"title\": null}\n");
        List<String> probabilities = Stream.of(plain, excel, json)
                .map(file -> succeed("predict", file, "-m", model, "--to", "csv")
                        .out()
                        .strip())
                .map(out -> out.substring(out.length() - 6))
                .toList();
        assertThat(probabilities).containsOnly(probabilities.getFirst()).allMatch(digits -> digits.matches("\\d+"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"predict", "explain", "classify", "evaluate"})
    void aTableWithoutAColumnIsRefused(String command) throws IOException {
        Path table = Files.writeString(dir.resolve("short.csv"), "text,desk,title,label\ntalks,world,city,sport\n");
        Run run = Run.in(dir, "", command, table, "-m", model);
        assertThat(run.code()).isNotZero();
        assertThat(run.err()).contains("short.csv: no feature column 'price'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"predict", "classify"})
    void plainLinesAreRefused(String command) {
        Run run = Run.in(dir, "talks\n", command, "-", "--from", "lines", "--to", "labels", "-m", model);
        assertThat(run.code()).isNotZero();
        assertThat(run.err()).contains("no feature column 'desk'");
    }

    @Test
    void aJsonRecordWithoutAColumnFailsAlone() {
        String complete = "{\"text\": \"talks\", \"desk\": \"sport\", \"price\": 1, \"title\": \"city\"}\n";
        Run run = Run.in(
                dir,
                "{\"text\": \"talks\"}\n" + complete,
                "predict",
                "-",
                "--from",
                "jsonl",
                "--to",
                "labels",
                "-m",
                model);
        assertThat(run.out()).isEqualTo("ERROR\nsport\n");
        assertThat(run.err()).contains("no feature column 'desk'");
    }

    @Test
    void thePredictionsCanBeTrainedOnAgain() throws IOException {
        Path predictions = dir.resolve("predictions.csv");
        trained("first.psm", train, "--predictions=" + predictions);
        assertThat(Files.readAllLines(predictions).getFirst())
                .isEqualTo("id,text,label,parasift_label,parasift_probability,desk,price,title");
        assertThat(accuracy(trained("second.psm", predictions))).isGreaterThan(0.9);
    }

    @Test
    void aLaterFileCorrectsOnlyARowWithTheSameCells() throws IOException {
        String header = "text,desk,price,title,label\n";
        Path first = Files.writeString(dir.resolve("1.csv"), header + "talks,sport,1,a,sport\ncity,world,9,b,cheap\n");
        Path later =
                Files.writeString(dir.resolve("2.csv"), header + "talks,world,99,a,costly\ncity,world,9,b,costly\n");
        Corpus joined = CorpusReader.join(List.of(corpus(first, COLUMNS), corpus(later, COLUMNS)));
        assertThat(joined.counted()).extracting(row -> row.label()).containsExactly("sport", "costly", "costly");
    }

    @Test
    void aWrongColumnIsNamed() {
        Path unused = dir.resolve("unused.psm");
        assertThat(Run.in(dir, "", "train", train, "--feature-column", "prize", "-o", unused)
                        .err())
                .contains("no feature column 'prize'", "'price'");
        assertThat(Run.in(dir, "", "train", train, "--feature-column", "label", "-o", unused)
                        .err())
                .contains("the feature column 'label' is the label in every row");
        assertThat(Run.in(dir, "", "train", Run.SEEDS, "--feature-column", "desk", "-o", unused)
                        .err())
                .contains("a folder (expected a table or JSON");
        assertThat(unused).doesNotExist();
    }

    @Test
    void aColumnNamedLikeAnotherIsAFeatureOrRefused() throws IOException {
        String rows = Files.readString(train).replaceFirst(".*", "text,sure,price,label,topic");
        Path table = Files.writeString(dir.resolve("names.csv"), rows);
        Object[] words = {
            "train",
            table,
            "--label-column=topic",
            "--feature-column=sure",
            "--feature-column=label",
            "-o",
            dir.resolve("names.psm")
        };
        assertThat(succeed(words).out()).contains("200 texts");
        Run run = Run.in(
                dir,
                "",
                Stream.concat(Stream.of(words), Stream.of("--predictions", dir.resolve("names-out.csv")))
                        .toArray());
        assertThat(run.err()).contains("a feature column named 'label'");
    }

    @Test
    void aStopWordChangesNoPrediction() throws IOException {
        Path recipe =
                Files.writeString(dir.resolve("stop.recipe"), "words orders=1,2; vectors; stop words=talks idf=yes");
        Path stopping = dir.resolve("stop.psm");
        succeed("train", train, "--recipe", recipe, "-o", stopping);
        ParagraphClassifier classifier = ParagraphClassifier.load(stopping);
        assertThat(classifier.classifyText("city Talks plan").probabilities())
                .isEqualTo(classifier.classifyText("city plan").probabilities());
        assertThat(classifier.explainText("city Talks plan").reasons())
                .noneMatch(reason -> reason.feature().contains("talks"));
    }

    private static Path table(String name, long seed) throws IOException {
        Random random = new Random(seed);
        StringBuilder table = new StringBuilder("text,desk,price,title,label\n");
        for (int row = 0; row < 200; row++) {
            String desk = List.of("sport", "world", "money").get(random.nextInt(3));
            int price = random.nextInt(100);
            boolean isUrgent = random.nextBoolean();
            String title = words(random, 3) + (isUrgent ? " urgent" : "");
            String label = desk.equals("sport") ? "sport" : price > 50 ? "costly" : isUrgent ? "urgent" : "cheap";
            table.append(String.join(",", words(random, 12), desk, "" + price, title, label))
                    .append('\n');
        }
        return Files.writeString(dir.resolve(name), table);
    }

    private static String words(Random random, int count) {
        return random.ints(count, 0, WORDS.size()).mapToObj(WORDS::get).collect(Collectors.joining(" "));
    }

    private static Path trained(String name, Path data, String... options) {
        List<Object> words = new ArrayList<>(List.of("train", data, "-o", dir.resolve(name)));
        COLUMNS.forEach(column -> words.add("--feature-column=" + column));
        words.addAll(List.of(options));
        succeed(words.toArray());
        return dir.resolve(name);
    }

    private static Run succeed(Object... words) {
        Run run = Run.in(dir, "", words);
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    private static double accuracy(Path file) throws IOException {
        ParagraphClassifier classifier = ParagraphClassifier.load(file);
        return Evaluation.of(classifier, corpus(test, classifier.featureColumns()))
                .scores()
                .accuracy();
    }

    private static Corpus corpus(Path file, List<String> columns) throws IOException {
        return CorpusReader.readCsv(file, CsvColumns.USUAL.withFeatures(columns));
    }
}
