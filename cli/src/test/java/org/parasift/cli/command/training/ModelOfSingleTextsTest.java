package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;

/** A model from scratch that has seen no article labels texts, but cleans only if the label to remove is named. */
class ModelOfSingleTextsTest {
    private static final Path EXAMPLES = Run.PROJECT.resolve("docs/examples");
    private static final Path ARTICLE = EXAMPLES.resolve("news.txt");

    @TempDir
    static Path folder;

    private static Path table;
    private static Path model;

    @BeforeAll
    static void train() throws IOException {
        String rows = Files.readString(EXAMPLES.resolve("paragraphs.csv")).replace("\non-topic,", "\nham,");
        table = Files.writeString(folder.resolve("ham.csv"), rows);
        model = folder.resolve("ham.psm");
        Run.in(folder, "", "train", table, "--trainer=logistic", "-o", model).succeeded();
    }

    private static Run use(Object... arguments) {
        return Run.in(
                folder,
                "",
                Stream.concat(Stream.of(arguments), Stream.of("-m", model)).toArray());
    }

    @Test
    void cleanRefusesItAndGivesTheCommandThatTrainsACleaner() {
        Run run = use("clean", ARTICLE);

        assertThat(run.code()).isEqualTo(ExitCode.UNUSABLE_MODEL);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("parasift train DATA --drop-label spam");
        assertThat(use("clean", ARTICLE, "--drop", "newsletter").code()).isEqualTo(ExitCode.UNUSABLE_MODEL);
    }

    @Test
    void cleanAcceptsItWithTheLabel() {
        assertThat(use("clean", ARTICLE, "--drop-label=spam").succeeded().out()).isNotBlank();
    }

    @ParameterizedTest
    @ValueSource(strings = {"predict", "classify", "explain"})
    void commandsThatRemoveNothingAcceptIt(String command) {
        assertThat(use(command, ARTICLE).succeeded().out()).containsPattern("ham|spam");
    }

    @Test
    void itCanBeEvaluatedAndTuningKeepsTheRefusal() {
        Path tuned = folder.resolve("tuned.psm");
        use("evaluate", table).succeeded();
        use("tune", table, "--min-kept=0.9", "--anyway", "-o", tuned).succeeded();

        assertThat(Run.in(folder, "", "clean", ARTICLE, "-m", tuned).code()).isEqualTo(ExitCode.UNUSABLE_MODEL);
    }
}
