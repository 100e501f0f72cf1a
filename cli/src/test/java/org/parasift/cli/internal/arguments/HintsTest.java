package org.parasift.cli.internal.arguments;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** Habits from other tools get a message that names the right words. */
class HintsTest {
    @TempDir
    static Path root;

    @BeforeAll
    static void writeFiles() throws IOException {
        Files.copy(Run.topics(root), root.resolve("model.bin"));
        Files.writeString(root.resolve("data.csv"), "label,text\nsport,the team scored\n");
    }

    @ParameterizedTest
    @CsvSource({
        "test model.bin data.csv,           evaluate",
        "help test,                         evaluate",
        "supervised,                        train",
        "train-topic - --threshold 0.5,     --recall",
        "clean - --treads 2,                --threads"
    })
    void anUnknownNameGetsItsEquivalent(String line, String meant) {
        Run run = Run.in(root, "", (Object[]) line.split(" ", -1));
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("(did you mean " + meant + "? ").hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"evaluate", "predict", "classify", "clean", "explain", "templates", "tune"})
    void aModelAmongTheInputsPointsToItsOption(String command) {
        Path data = root.resolve("data.csv");
        for (Object model : new Object[] {root.resolve("model.bin"), "missing.psm", "built-in"}) {
            for (Run run : new Run[] {Run.in(root, "", command, model, data), Run.in(root, "", command, data, model)}) {
                assertThat(run.code()).isNotZero();
                assertThat(run.err().lines().findFirst().orElseThrow())
                        .contains(model + " is a model, not an input; use -m ");
            }
        }
    }

    @Test
    void aTextIsReadWhateverItsName() throws IOException {
        Path text = Files.writeString(root.resolve("text.psm"), "The talks go on in Geneva.\n");
        assertThat(Run.in(root, "", "classify", text).succeeded().out()).contains("Geneva");
    }

    @Test
    void nothingIsWrittenWithTheWrongModel() {
        Run run = Run.in(root, "", "classify", root.resolve("model.bin"), root.resolve("data.csv"));
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.out()).isEmpty();
    }
}
