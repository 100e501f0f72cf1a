package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;

/** Training checks its outputs first, and replaces only what the user named or what it wrote for the same model. */
class TrainingOutputTest {
    private static final Path EXAMPLES = Run.PROJECT.resolve("docs/examples");
    private static final Path SECTIONS = EXAMPLES.resolve("sections.csv");
    private static final String OWN = "{\"name\": \"mine\"}";

    @TempDir
    Path folder;

    private Run train(Object... arguments) {
        return Run.in(
                folder,
                "",
                Stream.concat(Stream.of("train", "--trainer=logistic"), Stream.of(arguments))
                        .toArray());
    }

    @Test
    void theDefaultNameHasFilesOfItsOwn() throws IOException {
        Path manifest = Files.writeString(folder.resolve("manifest.json"), OWN);
        Path metrics = Files.writeString(folder.resolve("metrics.json"), OWN);

        train(SECTIONS, "-o", folder.resolve("parasift.psm")).succeeded();
        train(EXAMPLES.resolve("paragraphs.csv"), "-o", folder.resolve("parasift.psm"))
                .succeeded();

        assertThat(manifest).hasContent(OWN);
        assertThat(metrics).hasContent(OWN);
        assertThat(folder.resolve("parasift.manifest.json")).content().contains("paragraphs.csv");
    }

    @ParameterizedTest
    @ValueSource(strings = {"m.manifest.json", "m.metrics.json"})
    void anotherFileNextToTheModelStopsTheRunBeforeTheDataIsRead(String name) throws IOException {
        Path own = Files.writeString(folder.resolve(name), OWN);

        Run run = train(folder.resolve("missing.csv"), "-o", folder.resolve("m.psm"));

        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains(name, "training did not write");
        assertThat(own).hasContent(OWN);
    }

    @Test
    void theDefaultModelIsReplacedOnlyByOneOfTheSameData() throws IOException {
        Path model = folder.resolve("model/parasift.psm");
        train(SECTIONS).succeeded();
        train(SECTIONS).succeeded();
        byte[] first = Files.readAllBytes(model);

        Run other = train(EXAMPLES.resolve("paragraphs.csv"));

        assertThat(other.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(other.err()).contains("a model of other data", "-o");
        assertThat(model).hasBinaryContent(first);
        train(EXAMPLES.resolve("paragraphs.csv"), "-o", model).succeeded();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEditedFileReplacesItsModelButOtherTextsOfThatNameDoNot(boolean inArticles) throws IOException {
        Path data = folder.resolve("data.csv");
        Path model = folder.resolve("model/parasift.psm");
        train(Files.writeString(data, table(0, 12, inArticles))).succeeded();
        byte[] first = Files.readAllBytes(model);

        train(Files.writeString(data, table(0, 13, inArticles))).succeeded();
        byte[] second = Files.readAllBytes(model);
        assertThat(second).isNotEqualTo(first);

        for (String other : List.of(
                table(100, 113, inArticles),
                table(0, 4, inArticles),
                table(0, 13, inArticles).replace("north", "east").replace("south", "west"))) {
            assertThat(train(Files.writeString(data, other)).err()).contains("a model of other data");
        }
        assertThat(model).hasBinaryContent(second);
    }

    private static String table(int from, int to, boolean inArticles) {
        return IntStream.range(from, to)
                .mapToObj(row -> (inArticles ? "a" + row + ",0," : "") + (row % 2 == 0 ? "north" : "south")
                        + ",Report number " + row + " has arrived\n")
                .collect(Collectors.joining("", (inArticles ? "article,paragraph," : "") + "label,text\n", ""));
    }

    @Test
    void aMultiLabelRunCanBeRepeated() {
        for (int run = 0; run < 2; run++) {
            train(EXAMPLES.resolve("tags.csv"), "--multi-label").succeeded();
        }
        assertThat(train(SECTIONS).err()).contains("a model of other data");
    }

    @Test
    void aTribuoFileThatWasNotNamedIsProtected() throws IOException {
        Path tribuo = Files.writeString(folder.resolve("m.tribuo"), "mine");
        Path config = Run.PROJECT.resolve("train/configs/random-forest.xml");

        Run run = Run.in(folder, "", "train", SECTIONS, "--trainer-config", config, "-o", folder.resolve("m.psm"));

        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(tribuo).hasContent("mine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"train", "train-topic", "train-markup", "tune"})
    void anUnusableOutputIsReportedBeforeTheDataIsRead(String command) throws IOException {
        Path file = Files.writeString(folder.resolve("models"), "");
        String goal = command.equals("tune") ? "--min-kept=0.9" : "--seed=1";

        Run run = Run.in(folder, "", command, folder.resolve("missing.csv"), goal, "-o", file.resolve("m.psm"));

        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("models is not a folder").doesNotContain("missing.csv");
    }

    @Test
    void theSuffixOfTribuoRequiresItsFormat() {
        Run run = train(SECTIONS, "-o", folder.resolve("m.tribuo"));

        assertThat(run.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(run.err()).contains("--trainer-config");
        assertThat(folder).isEmptyDirectory();
    }
}
