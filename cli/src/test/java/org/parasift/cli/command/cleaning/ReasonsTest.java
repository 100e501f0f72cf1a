package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.output.ModelOutput;
import org.parasift.features.internal.sparse.IdfTable;

/** A decision or refusal that would surprise comes with its reason. */
class ReasonsTest {
    private static final String STORY = """
        Armenia and Azerbaijan agree to reopen their border
        Armenia and Azerbaijan agreed on Monday to reopen two border crossings after three days of talks in Brussels.
        The foreign ministers said that troops would withdraw from the border by June, and that observers would stay.
        Russia, which has a military base in Armenia, was not invited to the talks and has not commented on them.
        """;

    @TempDir
    Path root;

    @Test
    void classifySaysThatTheTopicIsDoubtful() throws IOException {
        long[] keys = {1};
        TopicModel undecided = TopicModel.of(0, keys, new double[] {0}, IdfTable.of(keys, new float[] {1}), 0.1, 0.9);
        Path model = Files.write(
                root.resolve("undecided.psm"),
                ModelOutput.bytes(
                        NewsModel.of(ParagraphClassifier.builtIn().model()).withTopic(undecided)));

        assertThat(Run.in(root, STORY, "classify", "-", "-m", model, "--to=text")
                        .out())
                .containsPattern("REVIEW +on-topic +[.0-9]+ +\\[article may be off-topic] The foreign");
        assertThat(Run.in(root, STORY, "classify", "-", "-m", model).err()).contains("1 article may be off-topic");
        assertThat(Run.in(root, STORY, "classify", "-", "-m", model).out()).contains(",article may be off-topic\n");
        assertThat(Run.in(root, STORY, "explain", "-", "-m", model).out())
                .contains("decision REVIEW\nreason: article may be off-topic\nwithout the topic filter: ");
        assertThat(Run.in(root, STORY, "classify", "-", "--to=text").out()).doesNotContain("[");
        assertThat(Run.in(root, STORY, "classify", "-").err()).doesNotContain("off-topic");
    }

    @Test
    void everyOutputSaysWhyADecisionDepartsFromTheThresholds() {
        String item = "Read more: Ten beaches to visit this summer\nRead more: Five hotels with a view of the sea\n";
        String reason = "kept because a short text alone may be a headline";
        Function<String, String> classify =
                options -> Run.in(root, item, (Object[]) ("classify - --any-topic " + options).split(" "))
                        .succeeded()
                        .out();

        assertThat(classify.apply("--to=csv")).contains(",REVIEW,Read more: Ten", "summer," + reason + "\n");
        assertThat(classify.apply("--to=tsv --segments")).contains("summer\t" + reason + "\n");
        assertThat(classify.apply("--to=text")).contains("[" + reason + "] Read more: Ten");
        assertThat(classify.apply("--to=jsonl")).contains("\"reason\": \"" + reason + "\"");
        assertThat(classify.apply("--to=json --details")).contains("\"reason\": \"" + reason + "\"");
        assertThat(Run.in(root, item, "explain", "-", "--any-topic").out())
                .contains("decision REVIEW\nreason: " + reason + "\n");
    }

    @Test
    @Tag("model")
    void explainNamesTheEndingWithoutThePassForUnrelatedParagraphs() {
        String appeal = """
            We need your support. Please donate today to keep our journalism free.
            You cannot stay neutral any longer.
            Subscribe to our newsletter
            """;
        assertThat(Run.in(root, STORY + appeal, "explain", "-", "-p", 5, "--keep-unrelated")
                        .out())
                .contains("reason: part of the boilerplate after the story\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"classify", "clean", "explain", "predict", "evaluate"})
    void aMissingFileSuggestsStandardInput(String command) {
        Run run = Run.in(root, STORY, command);
        assertThat(run.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(run.err()).contains("use - for standard input");
        assertThat(Run.in(root, STORY, command, "-", "-m").err()).doesNotContain("standard input");
    }
}
