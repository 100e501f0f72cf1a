package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** With {@code --from lines}, the model does not see fastText's labels. Here their names point to the wrong class. */
class FastTextLinesTest {
    private static final String LABELS = "__label__team __label__scored __label__goal";

    @TempDir
    static Path root;

    @BeforeAll
    static void train() {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 20; i++) {
            lines.append("__label__sport __label__x" + i % 2 + " the team scored goal " + i + "\n");
            lines.append("__label__world __label__x" + i % 2 + " the minister signed treaty " + i + "\n");
        }
        String single = lines.toString().replaceAll("__label__x. ", "");
        Run.in(root, single, "train", "-", "-o", root.resolve("single.psm")).succeeded();
        Run.in(root, lines.toString(), "train", "-", "--multi-label", "-o", root.resolve("multi.psm"))
                .succeeded();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        __label__goal the treaty                | the treaty
        __label__goal __label__team the treaty  | the treaty
        __label__goal\tthe treaty               | the treaty
        the treaty __label__goal                | the treaty
        __label__team the treaty __label__goal  | the treaty
        the __label__goal treaty                | the  treaty
        __label__goal , the treaty              | the treaty
        __label__goal,the treaty                | the treaty
        __label__goal,"the ""treaty""\"         | the "treaty"
        "the treaty, signed",__label__goal      | the treaty, signed
        "__label__goal the treaty"              | the treaty
        \uFEFF__label__goal the treaty          | the treaty
        """)
    void aLineIsScoredLikeItsText(String line, String text) {
        for (String model : List.of("single.psm", "multi.psm")) {
            for (String command : List.of("predict --to jsonl --all-probabilities", "explain")) {
                assertThat(run(model, command, "first\n" + line).out())
                        .as(command)
                        .isEqualTo(run(model, command, "first\n" + text).out());
            }
        }
        assertThat(run("single.psm", "classify", line).out())
                .isEqualTo(run("single.psm", "classify", text).out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"predict --to labels", "classify --to labels"})
    void labelsDoNotChangeThePredictedLabel(String command) {
        String lines = LABELS + " the treaty\nthe " + LABELS + " treaty\n";
        assertThat(run("single.psm", command, lines).out()).isEqualTo("world\nworld\n");
        assertThat(run("multi.psm", command, lines).out()).contains("world").doesNotContain("sport");
    }

    @Test
    void predictWritesTheWholeLine() {
        String line = "the " + LABELS + " treaty";
        assertThat(run("single.psm", "predict", line).out()).contains("," + line + ",world,");
    }

    @Test
    void cleanKeepsOrRemovesALineWithItsLabels() {
        String kept = LABELS + " the treaty\n";
        Run result = run("single.psm", "clean --drop-label sport", kept + "__label__treaty the team scored goal\n");
        assertThat(result.out()).isEqualTo(kept);
    }

    @ParameterizedTest
    @ValueSource(strings = {"predict", "classify"})
    void aLineOfOnlyLabelsFailsLikeABlankLine(String command) {
        Run result = Run.in(root, LABELS + "\n", arguments("single.psm", command + " --to labels"));
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).isEqualTo("ERROR\n");
        assertThat(result.err()).contains("a blank line");
    }

    private static Run run(String model, String command, String lines) {
        return Run.in(root, lines, arguments(model, command)).succeeded();
    }

    private static Object[] arguments(String model, String command) {
        return Stream.concat(
                        Stream.of(command.split(" ", -1)), Stream.of("-", "--from=lines", "-m", root.resolve(model)))
                .toArray();
    }
}
