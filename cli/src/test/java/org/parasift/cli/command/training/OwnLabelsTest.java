package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ModelFile;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.cli.Run;

/** Trains on tables of single texts, and uses the results. */
class OwnLabelsTest {

    private static final Path EXAMPLES = Run.PROJECT.resolve("docs/examples");
    private static final Path SECTIONS = EXAMPLES.resolve("sections.csv");
    private static final String SCIENCE = "Astronomers found water vapour around a distant planet\n";
    private static final String BUSINESS = "The central bank raised interest rates to curb inflation\n";
    private static final String ARTICLE = SCIENCE + BUSINESS + "The striker scored twice in the cup final\n";

    @TempDir
    Path folder;

    private Path model() {
        return folder.resolve("model.psm");
    }

    private Run train(Path data, String... options) {
        return Run.in(
                folder,
                "",
                Stream.concat(Stream.of("train", data, "-o", model()), Stream.of(options))
                        .toArray());
    }

    private Run use(String input, Object... words) {
        return Run.in(
                folder,
                input,
                Stream.concat(Stream.of(words), Stream.of("-m", model())).toArray());
    }

    /** Writes a table in which the rare label occurs only with "police", but in fewer than half of those rows. */
    private Path rareLabel() throws IOException {
        StringBuilder table = new StringBuilder("label,text\n");
        Random unrelatedToLabel = new Random(1);
        for (int i = 0; i < 300; i++) {
            table.append(i < 24 ? "1," : "0,")
                    .append(i < 70 ? "police " : "envoys ")
                    .append("q" + unrelatedToLabel.nextInt(100_000, 1_000_000) + "\n");
        }
        return Files.writeString(folder.resolve("rare.csv"), table);
    }

    @Test
    void defaultRunFindsARareLabel() throws IOException {
        assertThat(train(rareLabel()).out())
                .contains("threshold chosen for macro F1: the label 1 applies from", "Parasift's own solver")
                .doesNotContain("misses most");

        String row = "text\npolice q7\n";
        assertThat(use(row, "predict", "-", "--from=csv", "--to=labels").out()).isEqualTo("1\n");
        assertThat(use(row, "predict", "-", "--from=csv", "--to=labels", "--most-probable")
                        .out())
                .isEqualTo("0\n");
        assertThat(use("police q7\nenvoys q7\n", "clean", "-", "--drop-label=0").out())
                .isEqualTo("police q7\n");
        assertThat(use("police q7\n", "clean", "-", "--drop-label=1").out()).isEqualTo("police q7\n");
    }

    @Test
    void theMostProbableLabelMissesItAndWarns() throws IOException {
        assertThat(train(rareLabel(), "--most-probable").out())
                .contains("misses most held-out rows labelled '1'")
                .doesNotContain("chosen for macro F1");
        assertThat(ModelFile.read(model()).labelThresholds()).isEmpty();
    }

    @Test
    void anyLabelsCanBeRemoved() {
        train(SECTIONS);
        Run refused = use(ARTICLE, "clean", "-");
        Run cleaned = use(ARTICLE, "clean", "-", "--drop-label=sport");

        assertThat(refused.code()).isEqualTo(3);
        assertThat(refused.err()).contains("--drop-label");
        assertThat(use("", "tune", SECTIONS, "--min-kept=0.9").err()).contains("--drop-label");
        assertThat(cleaned.out()).isEqualTo(SCIENCE + BUSINESS);
        assertThat(cleaned.err()).doesNotContain("warning");
        assertThat(use(ARTICLE, "clean", "-", "--drop-label=sprot").err())
                .contains("'sprot'", "business, science, sport");
    }

    @Test
    void trainedAndTunedModelsRememberTheirDropLabels() throws IOException {
        train(SECTIONS, "--drop-label=sport", "--drop-label=Business");
        Path tuned = folder.resolve("tuned.psm");
        Run tune = use("", "tune", EXAMPLES.resolve("sections-test.csv"), "--cost=fp=1,fn=1", "--anyway", "-o", tuned);

        assertThat(use(ARTICLE, "clean", "-").out()).isEqualTo(SCIENCE);
        assertThat(tune.out()).contains("9 texts (6 business+sport)").containsPattern("rows dropped +\\d +6");
        assertThat(ModelFile.read(tuned).dropLabels()).containsExactly("business", "sport");
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void cellsWithSeveralLinesDoNotStopCleaningInsideRecords() throws IOException {
        train(Files.writeString(folder.resolve("cells.csv"), """
                label,text
                on-topic,"Talks resume
                Envoys met in Geneva to discuss a ceasefire."
                spam,"Share this article
                Sign up for our newsletter"
                """));
        String story = "India and China agreed on Monday to withdraw troops from their disputed border.";

        assertThat(use("text\n\"" + story + "\nShare this article\"\n", "clean", "-", "--from=csv")
                        .out())
                .contains(story)
                .doesNotContain("Share");
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void rowsThatAreLeftOutAreNamed() throws IOException {
        String news = "The foreign ministers of Armenia and Azerbaijan met in Brussels to negotiate a peace treaty.";
        Path table = Files.writeString(
                folder.resolve("news.csv"),
                Files.readString(EXAMPLES.resolve("paragraphs.csv")) + "spam," + news + "\n");

        assertThat(train(table).out())
                .containsPattern("left out  .*\n +.*news.csv:84 'The foreign ministers of Armenia");
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void tableOfSpamTeachesTheBuiltInModel() throws IOException {
        Path table = EXAMPLES.resolve("paragraphs.csv");

        assertThat(train(table, "-m", "built-in").out())
                .contains(
                        "chosen    fine-tuned",
                        ", from scratch 0.",
                        "compared with built-in",
                        "\ncleaning  spam F1 0.",
                        "Tribuo's LibLinear")
                .doesNotContain("clearly worse");
        assertThat(ModelFile.read(model()).manifest())
                .containsKey("choice.001")
                .containsEntry("provenance.trainer.solver", "L2R_LR");
        assertThat(folder.resolve("model.metrics.json")).content().contains("\"choice\" : [", "\"texts+vectors\"");
        assertThat(use("", "clean", EXAMPLES.resolve("news.txt")).err()).doesNotContain("warning");
        assertThat(use("", "predict", table).err()).doesNotContain("use clean");

        train(table, "--from-scratch");
        assertThat(ModelImpl.of(ModelFile.read(model())).engine().canBeFineTuned())
                .isFalse();
    }
}
