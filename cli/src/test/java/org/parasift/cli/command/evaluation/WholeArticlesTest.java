package org.parasift.cli.command.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.Run;
import org.parasift.train.ThresholdTuning;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;

/** Evaluates, compares and tunes topic filters on the file that corrects them. */
class WholeArticlesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path ARTICLES = Run.PROJECT.resolve("docs/examples/relevance.csv");

    /** The labels of the file, in order. */
    private static final List<Boolean> RELEVANT = List.of(false, true, true, false);

    @TempDir
    Path root;

    private JsonNode json(Object... words) throws IOException {
        Object[] all = Stream.concat(Stream.of(words), Stream.of("--json=-")).toArray();
        return JSON.readTree(Run.in(root, "", all).succeeded().out());
    }

    /** Returns the relevant articles that clean loses, and the others that it keeps. */
    private List<Integer> cleaned(String option) throws IOException {
        String[] records =
                Run.in(root, "", "clean", ARTICLES, "--to=jsonl", option).lines();
        int lost = 0;
        int kept = 0;
        for (int i = 0; i < RELEVANT.size(); i++) {
            boolean isEmpty = JSON.readTree(records[i]).path("text").asText().isBlank();
            lost += RELEVANT.get(i) && isEmpty ? 1 : 0;
            kept += !RELEVANT.get(i) && !isEmpty ? 1 : 0;
        }
        return List.of(lost, kept);
    }

    private static List<Integer> counts(JsonNode json) {
        return List.of(json.get("relevantLost").asInt(), json.get("othersKept").asInt());
    }

    @Test
    void evaluateCountsWhatCleanDoesAtEachThreshold() throws IOException {
        JsonNode topic = json("evaluate", ARTICLES).get("topic");

        assertThat(counts(topic)).containsExactly(1, 1);
        assertThat(topic.get("thresholds")).hasSizeGreaterThan(5);
        for (JsonNode row : topic.get("thresholds")) {
            assertThat(counts(row)).as(row.toString()).isEqualTo(cleaned("--topic-threshold=" + row.get("threshold")));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--min-kept=0.9,               relevantLost",
        "--min-recall=on-topic=0.9,    relevantLost",
        "--min-recall=off-topic=0.9,   othersKept",
        "--min-precision=on-topic=0.9, othersKept",
        "--min-precision=0.9,          relevantLost"
    })
    void tuneStoresTheTopicThreshold(String target, String avoided) throws IOException {
        Path tuned = root.resolve("tuned.psm");
        JsonNode result = json("tune", ARTICLES, target, "--anyway", "-o", tuned);
        JsonNode after = json("evaluate", ARTICLES, "-m", tuned).get("topic");

        assertThat(after.get("threshold")).isEqualTo(result.get("threshold"));
        assertThat(after.get(avoided).asInt()).isZero();
        assertThat(cleaned("--model=" + tuned)).isEqualTo(counts(after));
    }

    @Test
    void javaSelectsTheSameThreshold() throws IOException {
        ThresholdTuning tuning = ThresholdTuning.ofTopic(
                ParagraphClassifier.builtIn().model(), CorpusReader.readCsv(ARTICLES, CsvColumns.USUAL));

        assertThat(tuning.current().falseNegatives()).isEqualTo(1);
        assertThat(tuning.forRecall(0.9).orElseThrow().threshold())
                .isEqualTo(json("tune", ARTICLES, "--min-kept=0.9")
                        .get("threshold")
                        .asDouble());
    }

    @Test
    void compareShowsACorrectionAndThatItKnowsTheArticles() throws IOException {
        Path corrected = root.resolve("corrected.psm");
        Run.in(root, "", "train", ARTICLES, "-m", "built-in", "-o", corrected).succeeded();
        JsonNode result = json("compare", "built-in", corrected, ARTICLES);

        assertThat(counts(result.at("/topic/a"))).containsExactly(1, 1);
        assertThat(counts(result.at("/topic/b"))).containsExactly(0, 0);
        assertThat(result.get("sentence").asText()).startsWith("Undecided: B was trained on");
    }

    @Test
    void otherSpellingsOfTheLabelsAreRead() throws IOException {
        Path spelled = Files.writeString(
                root.resolve("spelled.csv"), Files.readString(ARTICLES).replace("off-topic", "Off topic"));

        assertThat(Run.in(root, "", "evaluate", spelled).out())
                .contains("lost      1 of 2 relevant articles", "kept      1 of 2 other articles");
    }

    @Test
    void aFilterThatIsOffKeepsEverythingAndCannotBeTuned() throws IOException {
        assertThat(counts(json("evaluate", ARTICLES, "--any-topic").get("topic")))
                .containsExactly(0, 2);
        assertThat(Run.in(root, "", "tune", ARTICLES, "--any-topic", "--min-kept=0.9")
                        .err())
                .contains("the topic filter is off");
    }
}
