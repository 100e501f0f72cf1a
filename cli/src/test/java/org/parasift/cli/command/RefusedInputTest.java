package org.parasift.cli.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;

/** Input that is refused as a whole leaves no result. */
class RefusedInputTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @ValueSource(strings = {"clean", "classify", "predict", "tokenize"})
    void anEarlierResultStays(String command) throws IOException {
        Path input = Files.writeString(root.resolve("in.txt"), "The envoys met in a café in Geneva.", ISO_8859_1);
        Path output = Files.writeString(root.resolve("out.csv"), "an earlier result");
        Run run = Run.in(root, "", command, input, "-o", output);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("--encoding windows-1252", "out.csv was left unchanged");
        assertThat(output).hasContent("an earlier result");
        assertThat(root.toFile().list()).containsExactlyInAnyOrder("in.txt", "out.csv");
    }

    @Test
    void reversedLabelsGiveNoModelFromScratch() throws IOException {
        String reversed = Files.readString(Run.PROJECT.resolve("docs/examples/paragraphs.csv"))
                .replace("\non-topic,", "\nstory,")
                .replace("\nspam,", "\non-topic,")
                .replace("\nstory,", "\nspam,");
        Path data = Files.writeString(root.resolve("labels.csv"), reversed);
        Path model = root.resolve("own.psm");
        Run run = Run.in(root, "", "train", data, "--trainer", "logistic", "-o", model);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("the labels seem reversed", "--anyway");
        assertThat(model).doesNotExist();
    }
}
