package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;

/** Most articles label a sentence as spam, and a few as story. With a fixed threshold, learning it loses story text. */
@Tag("slow")
@Tag("ci")
public class StoryLossTest {
    private static final String SENTENCE = "Officials said that the negotiations would continue next week.";

    @TempDir
    Path root;

    private Path labels;
    private Path model;

    @BeforeEach
    void writeLabels() throws IOException {
        labels = Files.writeString(root.resolve("labels.csv"), conflictingLabels());
        model = root.resolve("own.psm");
    }

    public static String conflictingLabels() throws IOException {
        List<String> briefs = Pattern.compile("\"text\": \"([^\"\\\\]+)\"")
                .matcher(Files.readString(Run.PROJECT.resolve("builder/labels/synthetic/briefs.jsonl")))
                .results()
                .map(match -> match.group(1))
                .toList();
        StringBuilder rows = new StringBuilder("article,paragraph,label,text\n");
        for (int i = 0; i < 24; i++) {
            rows.append("a" + i + ",0,on-topic,\"" + briefs.get(i) + "\"\n");
            rows.append("a" + i + ",1," + (i % 6 == 0 ? "on-topic," : "spam,") + SENTENCE + "\n");
        }
        return rows.toString();
    }

    @Test
    void trainWritesNothingUnasked() {
        Path report = root.resolve("report.html");
        List<Object> command = new ArrayList<>(
                List.of("train", labels, "--any-topic", "--drop-threshold=0.6", "-o", model, "--report", report));
        String loss = "it drops 4 of 28 story paragraphs instead of 0";

        Run refused = Run.in(root, "", command.toArray());
        assertThat(refused.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(refused.err()).contains(loss);
        assertThat(root.toFile().list()).containsExactly("labels.csv");

        command.add("--anyway");
        assertThat(Run.in(root, "", command.toArray()).succeeded().out()).containsIgnoringWhitespaces(loss);
        assertThat(model).exists();
        assertThat(report).content().containsPattern("to the largest: [.0-9]+%, ");
    }

    @Test
    void adaptWritesNothingUnasked() {
        Run run = adapt("--seed=1");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.out())
                .containsPattern("\non-topic recall +1.000 +0.857 ")
                .contains("wrote     nothing: the model drops 4 of 28 story paragraphs instead of 0");
        assertThat(model).doesNotExist();
        adapt("--anyway").succeeded();
        assertThat(model).exists();
    }

    private Run adapt(String option) {
        return Run.in(
                root,
                "",
                "adapt",
                labels,
                "--unlabelled",
                Run.SEEDS,
                "--any-topic",
                "--drop-threshold=0.6",
                "-o",
                model,
                option);
    }
}
