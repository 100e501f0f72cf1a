package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.parasift.cli.testing.Samples.FOOTBALL;
import static org.parasift.cli.testing.Samples.TALKS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.testing.Samples;

/** The reasons and probabilities that {@code classify --details} adds. */
class DetailsTest {
    private static final String KEPT = "unlikely to be boilerplate";

    @TempDir
    Path root;

    @Test
    void aRemovedParagraphHasTheReasonThatCleanLogs() throws IOException {
        String input = Samples.line("a", TALKS);
        String log = Run.in(root, input, "clean", "-", "-o", root.resolve("out.jsonl"), "--removed", "-")
                .out();
        String logged = new ObjectMapper().readTree(log).at("/spans/0/reason").asText();
        assertThat(classify(input, "--details").findValuesAsText("reason")).containsExactly(KEPT, KEPT, KEPT, logged);
    }

    @Test
    void phrasesAndTheTopicAreReasons() throws IOException {
        JsonNode result = classify(Samples.line("b", FOOTBALL), "--details", "--keep", "goalkeeper");
        assertThat(result.findValuesAsText("reason")).startsWith("article is off-topic", "phrase: goalkeeper");
    }

    @Test
    void aModelWithOtherLabelsGivesAllProbabilities() throws IOException {
        String model = Run.topics(root).toString();
        JsonNode paragraph =
                classify("the team scored", "--details", "-m", model).at("/paragraphs/0");
        double sport = paragraph.at("/probabilities/sport").asDouble();
        assertThat(sport).isEqualTo(paragraph.path("probability").asDouble());
        assertThat(paragraph.at("/probabilities/world").asDouble()).isCloseTo(1 - sport, within(1e-5));
        assertThat(paragraph.path("reason").asText()).isEqualTo("most probable label");
    }

    @Test
    void detailsOnlyAddFields() throws IOException {
        for (String input : List.of(Samples.jsonl(), Samples.csv())) {
            JsonNode detailed = classify(input, "--details");
            detailed.path("paragraphs").forEach(row -> ((ObjectNode) row).remove(List.of("reason", "probabilities")));
            assertThat(detailed).isEqualTo(classify(input));
        }
    }

    @Test
    void offsetsIntoConvertedHtmlComeWithTheirText() throws IOException {
        JsonNode result = classify("{\"text\": \"<p>One</p><p>Two</p>\"}", "--details");
        JsonNode second = result.at("/paragraphs/1");
        assertThat(result.path("extracted")
                        .asText()
                        .substring(
                                second.path("start").asInt(), second.path("end").asInt()))
                .isEqualTo("Two");
    }

    @Test
    void detailsRequireJson() {
        Run run = Run.in(root, TALKS, "classify", "-", "--details");
        assertThat(run.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(run.err()).contains("--to jsonl");
    }

    /** Returns the result for the first record. */
    private JsonNode classify(String input, String... options) throws IOException {
        Object[] arguments = Stream.concat(Stream.of("classify", "-", "--to", "jsonl"), Stream.of(options))
                .toArray();
        return new ObjectMapper().readTree(Run.in(root, input, arguments).out()).path("parasift");
    }
}
