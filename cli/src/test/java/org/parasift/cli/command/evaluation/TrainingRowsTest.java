package org.parasift.cli.command.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** A model recognizes the rows of its training table in any other table. */
class TrainingRowsTest {
    private static final List<String> TRAINING = List.of(
            "spam,Claim your voucher now",
            "spam,A voucher for every order",
            "spam,Order socks and save",
            "ham,The train is late again",
            "ham,Meet me at the train",
            "ham,Dinner is at eight");
    private static final List<String> NEW = List.of("spam,Save on every voucher", "ham,The dinner is late");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"--from-scratch", "--multi-label"})
    void trainingRowsAreExcluded(String method) throws IOException {
        Path model = train(method);
        List<String> rows = new ArrayList<>(NEW);
        rows.addAll(List.of("ham,DINNER is  at eight", TRAINING.get(0), TRAINING.get(1)));
        Path mixed = table("mixed.csv", rows);

        assertThat(Run.in(folder, "", "evaluate", mixed, "-m", model).out())
                .contains("2 texts scored", "excluded: 3 texts that the model was trained on");
        assertThat(Run.in(folder, "", "compare", model, model, mixed).out())
                .contains(": 2 texts", "excluded  3 texts that either model was trained on");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--from-scratch", "--multi-label"})
    void theTrainingTableIsRecognizedInAnotherOrder(String method) throws IOException {
        Run run = Run.in(folder, "", "evaluate", reversed(), "-m", train(method));

        assertThat(run.out() + run.err()).contains("6 texts scored", "the model was trained on th");
    }

    @Test
    void tuneRefusesTheTrainingTableInAnotherOrder() throws IOException {
        Path model = train("--drop-label=spam");
        Run run =
                Run.in(folder, "", "tune", reversed(), "-m", model, "--min-kept", "0.9", "-o", folder.resolve("t.psm"));

        assertThat(run.code()).isNotZero();
        assertThat(run.err()).contains("the model was trained on reversed.csv");
    }

    private Path train(String option) throws IOException {
        Path model = folder.resolve("own.psm");
        Run run = Run.in(folder, "", "train", table("train.csv", TRAINING), option, "--recipe", "words", "-o", model);
        assertThat(run.code()).as(run.err()).isZero();
        return model;
    }

    private Path reversed() throws IOException {
        List<String> rows = new ArrayList<>(TRAINING);
        Collections.reverse(rows);
        return table("reversed.csv", rows);
    }

    private Path table(String name, List<String> rows) throws IOException {
        return Files.writeString(folder.resolve(name), "label,text\n" + String.join("\n", rows) + "\n");
    }
}
