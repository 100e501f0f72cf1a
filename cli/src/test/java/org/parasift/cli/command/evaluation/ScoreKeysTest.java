package org.parasift.cli.command.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** Checks the JSON scores of models that have other labels than on-topic and spam. */
class ScoreKeysTest {
    private static final Path EXAMPLES = Run.PROJECT.resolve("docs/examples");
    private static final Path SECTIONS = EXAMPLES.resolve("sections-test.csv");

    @TempDir
    static Path folder;

    private static Path threeLabels;

    @BeforeAll
    static void train() {
        threeLabels = train(EXAMPLES.resolve("sections.csv"), "sections.psm");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sport", "business sport"})
    void theDecisionsOfThreeLabelsAreThoseOfClassify(String names) throws IOException {
        List<String> dropLabels = List.of(names.split(" ", -1));
        List<String> options =
                dropLabels.stream().map(label -> "--drop-label=" + label).toList();
        List<JsonNode> rows = new ObjectMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(run(options, "classify", SECTIONS, "-m", threeLabels, "--to=jsonl"))
                .readAll();
        List<JsonNode> dropped = rows.stream()
                .filter(row -> row.findValue("decision").asText().equals("DROP"))
                .toList();

        JsonNode scores = json(options, "evaluate", SECTIONS, "-m", threeLabels);

        JsonNode decisions = scores.path("decisions");
        assertThat(decisions.path("dropped").asInt()).isPositive().isEqualTo(dropped.size());
        assertThat(decisions.path("droppedSpam").asLong()).isEqualTo(count(dropped, dropLabels));
        assertThat(decisions.path("spam").asLong()).isEqualTo(count(rows, dropLabels));
        assertThat(decisions.path("interval95").fieldNames()).toIterable().containsExactly("f1", "kept");
        assertThat(scores.path("characters").fieldNames()).toIterable().containsExactly("business", "science", "sport");
        assertThat(json(options, "tune", SECTIONS, "-m", threeLabels, "--min-kept=0.5")
                        .at("/before/recall")
                        .asDouble())
                .isCloseTo(decisions.path("recall").asDouble(), within(1e-6));
        assertThat(run(options, "evaluate", SECTIONS, "-m", threeLabels))
                .contains("\ndropped rows: precision ", "\nother rows' recall ");
    }

    @Test
    void aModelThatRemovesNothingHasNoDecisions() throws IOException {
        assertThat(json(List.of(), "evaluate", SECTIONS, "-m", threeLabels).fieldNames())
                .toIterable()
                .doesNotContain("decisions", "characters", "kept");
    }

    @Test
    void theIntervalOfKeptFollowsTheLabelToRemove() throws IOException {
        Path model = train(EXAMPLES.resolve("paragraphs.csv"), "paragraphs.psm");

        JsonNode decisions = json(
                        List.of("--drop-label=on-topic", "--drop-threshold=0"),
                        "evaluate",
                        EXAMPLES.resolve("paragraphs-test.csv"),
                        "-m",
                        model)
                .path("decisions");

        assertThat(decisions.path("kept").asDouble())
                .isBetween(
                        decisions.at("/interval95/kept/0").asDouble(),
                        decisions.at("/interval95/kept/1").asDouble());
    }

    @Test
    void multiLabelScoresListTheTrainingTexts() throws IOException {
        Path training = EXAMPLES.resolve("tags.csv");
        Path model = folder.resolve("tags.psm");
        run(List.of("--multi-label", "--trainer=logistic"), "train", training, "-o", model);
        Path test = Files.writeString(
                folder.resolve("tags.csv"),
                Files.readString(EXAMPLES.resolve("tags-test.csv"))
                        + Files.readAllLines(training).get(1) + "\n");

        JsonNode leaked = json(List.of(), "evaluate", test, "-m", model).path("leaked");

        assertThat(leaked.path("count").asInt()).isOne();
        assertThat(leaked.path("articles")).hasSize(1);
        assertThat(json(List.of(), "compare", model, model, test).path("leaked"))
                .isEqualTo(leaked);
    }

    private static long count(List<JsonNode> rows, List<String> labels) {
        return rows.stream()
                .filter(row -> labels.contains(row.path("label").asText()))
                .count();
    }

    private static Path train(Path data, String name) {
        Path model = folder.resolve(name);
        run(List.of("--trainer=logistic"), "train", data, "-o", model);
        return model;
    }

    private static JsonNode json(List<String> options, Object... words) throws IOException {
        List<String> all =
                Stream.concat(options.stream(), Stream.of("--json=-")).toList();
        return new ObjectMapper().readTree(run(all, words));
    }

    private static String run(List<String> options, Object... words) {
        return Run.in(
                        folder,
                        "",
                        Stream.concat(Stream.of(words), options.stream()).toArray())
                .succeeded()
                .out();
    }
}
