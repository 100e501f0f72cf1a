package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.cli.Run;

class MultiLabelCommandsTest {
    private static final List<String> TOPICS = List.of("wheat", "oil", "tanker");

    @TempDir
    static Path root;

    private static Path data;
    private static Path model;

    /** Returns texts that contain their labels as words. Some have none. */
    private static String table(String separator, long seed) {
        Random random = new Random(seed);
        StringBuilder rows = new StringBuilder("label,text\n");
        for (int i = 0; i < 80; i++) {
            List<String> labels =
                    TOPICS.stream().filter(topic -> random.nextBoolean()).toList();
            rows.append(String.join(separator, labels) + ",report " + random.nextInt(1000) + " "
                    + String.join(" ", labels) + " " + random.nextInt(1000) + "\n");
        }
        return rows.toString();
    }

    @BeforeAll
    static void train() throws IOException {
        data = Files.writeString(root.resolve("tags.csv"), table(";", 1));
        model = root.resolve("tags.psm");
        Run run = Run.in(root, "", "train", data, "--multi-label", "--recipe", "words", "-o", model);
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out()).contains("80 texts, 3 labels", "micro F1", "parasift predict FILE -m");
    }

    @Test
    void withoutTheOptionTheMessageNamesIt() {
        Run run = Run.in(root, "", "train", data, "-o", root.resolve("single.psm"));
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("several labels for one text", "--multi-label");
    }

    @Test
    void predictAndClassifyJoinTheLabels() {
        String texts = "text\nreport oil oil wheat\nreport\n";
        assertThat(Run.in(root, texts, "predict", "-", "--from", "csv", "-m", model)
                        .out())
                .matches(
                        "text,parasift_label,parasift_probability\nreport oil oil wheat,oil;wheat,[.\\d]+;[.\\d]+\nreport,,\n");
        assertThat(Run.in(root, texts, "classify", "-", "--from", "csv", "-m", model, "--to", "labels")
                        .out())
                .isEqualTo("oil;wheat\n\n");
        assertThat(Run.in(
                                root,
                                texts,
                                "predict",
                                "-",
                                "--from",
                                "csv",
                                "-m",
                                model,
                                "--to",
                                "labels",
                                "--label-separator",
                                "|")
                        .out())
                .isEqualTo("oil|wheat\n\n");
        assertThat(Run.in(root, texts, "predict", "-", "--from", "csv", "-m", model, "--to", "jsonl")
                        .out())
                .contains("\"labels\": [\"oil\", \"wheat\"], \"probabilities\": {\"oil\": ")
                .contains("\"labels\": [], \"probabilities\": {}");
    }

    @Test
    void evaluateReportsAveragesAndEachLabel() throws IOException {
        Run run = Run.in(
                root,
                table("|", 2) + "gold|OIL,report oil\n",
                "evaluate",
                "-",
                "-m",
                model,
                "--label-separator",
                "|",
                "--json",
                "-");
        JsonNode json = new ObjectMapper().readTree(run.out());
        assertThat(json.path("texts").asInt()).isEqualTo(81);
        assertThat(json.path("microF1").asDouble()).isBetween(0.99, 0.999);
        assertThat(json.path("macroF1").asDouble()).isEqualTo(0.75);
        assertThat(json.at("/perLabel/oil/recall").asDouble()).isEqualTo(1);
        assertThat(run.err()).contains("1 label that the model does not know, such as 'gold'");

        Run onTrainingData = Run.in(root, "", "evaluate", data, "-m", model);
        assertThat(onTrainingData.out()).contains("micro F1", "macro F1", "tanker");
        assertThat(onTrainingData.err()).contains("trained on this file");
    }

    @Test
    void explainListsThePredictedLabelsOrTheRequestedOnes() {
        assertThat(Run.in(root, "report oil wheat", "explain", "-", "-m", model).out())
                .contains("score for oil", "score for wheat", "[word:oil]")
                .doesNotContain("score for tanker");
        assertThat(Run.in(root, "report oil wheat", "explain", "-", "-m", model, "--label", "tanker")
                        .out())
                .contains("not predicted", "score for tanker")
                .doesNotContain("score for oil");
        assertThat(Run.in(root, "report", "explain", "-", "-m", model, "--label", "gold")
                        .code())
                .isEqualTo(2);
    }

    @Test
    void aModelPassesThroughPipes() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Run.onto(bytes, root, "", "train", data, "--multi-label", "--recipe", "words", "-o", "-");
        assertThat(model).hasBinaryContent(bytes.toByteArray());
        Run inspected = Run.in(root, new ByteArrayInputStream(bytes.toByteArray()), "inspect", "-", "--json");
        JsonNode json = new ObjectMapper().readTree(inspected.out());
        assertThat(json.path("multiLabel").asBoolean()).isTrue();
        assertThat(json.path("labels")).map(JsonNode::asText).containsExactly("oil", "tanker", "wheat");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clean DATA -m MODEL                             | 3 | multi-label model
            tune DATA -m MODEL --min-kept 0.9               | 3 | must name a label
            classify DATA -m MODEL                          | 2 | parasift predict
            classify DATA -m MODEL --to labels --drop oil   | 2 | phrase rules
            evaluate DATA -m MODEL --report -               | 2 | --json
            evaluate DATA -m built-in --label-separator ,   | 2 | --multi-label
            explain DATA -m built-in --label oil            | 2 | --multi-label
            train DATA --multi-label --compact              | 2 | --compact cannot be combined
            train DATA --label-separator ,                  | 2 | requires --multi-label
            train --multi-label                             | 2 | requires DATA
            """)
    void whatDoesNotApplyIsRefused(String command, int code, String message) {
        Object[] words = Stream.of(command.split(" ", -1))
                .map(word -> word.equals("DATA") ? data : word.equals("MODEL") ? model : word)
                .toArray();
        Run run = Run.in(root, "", words);
        assertThat(run.code()).as(run.err()).isEqualTo(code);
        assertThat(run.err()).contains(message);
    }
}
