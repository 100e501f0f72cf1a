package org.parasift.train.internal.scratch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.settings.DropLabelRequirement;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.train.Runs;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.calibration.CalibrationMethod;
import org.parasift.train.internal.options.NamedRecipe;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Choice;
import org.parasift.train.internal.result.Outcome;

class CandidatesTest {
    private static final Path SEEDS = Path.of(System.getProperty("parasift.root", ".."), "seeds");

    @TempDir
    private Path folder = Path.of("");

    @Test
    void singleTextsWithoutOptionsHaveOneCandidate() throws IOException {
        Outcome.FromScratch result = train(SEEDS.resolveSibling("docs/examples/sections.csv"));

        assertThat(result.choice().tried()).hasSize(1);
        assertThat(result.metrics().at("/choice/0/recipe").asText()).isEqualTo("texts+vectors");
        assertThat(result.metrics().at("/choice/0/folds").asInt()).isEqualTo(5);
        assertThat(result.warnings()).map(String::valueOf).noneMatch(warning -> warning.contains("chosen among"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "logistic"})
    void aColumnOfIdsOnlyGroupsTheFolds(String trainer) throws IOException {
        List<String> lines = Files.readAllLines(SEEDS.resolveSibling("docs/examples/sections.csv"));
        List<String> rows = new ArrayList<>(lines.subList(1, lines.size()));
        Collections.shuffle(rows, new Random(1));
        StringBuilder table = new StringBuilder("article_id," + lines.getFirst() + "\n");
        for (int row = 0; row < rows.size(); row++) {
            table.append("a" + row / 3 + "," + rows.get(row) + "\n");
        }
        TrainingOptions.Builder options = TrainingOptions.builder();
        if (!trainer.isEmpty()) {
            options.addTrainer(TrainerSpec.parse(trainer));
        }

        Outcome.SingleLabel result =
                Runs.train(Runs.read(Files.writeString(folder.resolve("ids.csv"), table)), options, Progress.NONE);

        assertThat(result.split().groups()).isEqualTo(10);
        assertThat(ModelImpl.of(result.model()).engine().recipe().readsLayout()).isFalse();
        assertThat(result.evaluation().scores().accuracy()).isGreaterThan(trainer.isEmpty() ? 0.9 : 0.3);
    }

    /** Only the position says which paragraph is spam, and nothing says that the others are the story of an article. */
    @Test
    void theLayoutIsUsedWhereItWinsButDoesNotMakeACleaner() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        StringBuilder table = new StringBuilder("article,label,text\n");
        for (int row = 0; row < 200; row++) {
            table.append(row / 4 + "," + (row % 4 == 0 ? "spam" : "ham") + ",");
            table.append("w" + random.nextInt(50) + " w" + random.nextInt(50) + " w" + row + "\n");
        }

        Outcome.FromScratch result = train(Files.writeString(folder.resolve("layout.csv"), table));

        assertThat(result.choice().best().name()).isEqualTo("articles+vectors");
        assertThat(result.evaluation().scores().accuracy()).isEqualTo(1);
        assertThat(DropLabelRequirement.isIn(result.model().manifest())).isTrue();
    }

    private static Outcome.FromScratch train(Path file) throws IOException {
        return (Outcome.FromScratch) Runs.train(Runs.read(file), TrainingOptions.builder(), Progress.NONE);
    }

    @Test
    void theOneWithTheMostRightAnswersOnHeldOutFoldsIsTrained() throws IOException {
        // Calibration comes after the choice, and may move a label near an even chance.
        TrainingOptions.Builder options = TrainingOptions.builder()
                .scratchOption("trainer")
                .calibration(CalibrationMethod.NONE)
                .addRecipe(new NamedRecipe("texts", Recipe.texts()))
                .addRecipe(new NamedRecipe("usual", Recipe.articles()));
        TrainerSpec.parseAll("logistic(epochs=1|5)").forEach(options::addTrainer);
        Outcome.FromScratch result = (Outcome.FromScratch) Runs.train(Runs.read(SEEDS), options, Progress.NONE);
        Choice choice = result.choice();
        assertThat(choice.tried())
                .extracting(Choice.Tried::candidate)
                .hasSize(4)
                .isEqualTo(Candidates.of(result.corpus(), options.build()).all());
        double best = choice.tried().stream()
                .mapToDouble(Choice.Tried::accuracy)
                .max()
                .orElseThrow();
        assertThat(choice.best())
                .isEqualTo(choice.tried().stream()
                        .filter(one -> one.accuracy() == best)
                        .findFirst()
                        .orElseThrow()
                        .candidate());
        assertThat(choice.best().name()).isEqualTo("usual");
        assertThat(result.evaluation().scores().accuracy()).isEqualTo(best);
        assertThat(result.model().manifest())
                .containsEntry("trainer", choice.best().trainer().toString())
                .containsEntry("choice.001", choice.lines().get(0))
                .containsKey("choice.004");
        assertThat(result.warnings()).map(String::valueOf).anyMatch(warning -> warning.contains("chosen among 4"));
        assertThat(Files.readString(Runs.save(result, folder.resolve("m.psm")).metrics()))
                .contains("\"chosen\" : true", "\"recipe\" : \"texts\"");
    }

    @Test
    void settingsWithSeveralValuesAreAllTheirCombinations() {
        assertThat(TrainerSpec.parseAll("liblinear(loss=svm|logistic,cost=0.3|1)"))
                .extracting(TrainerSpec::toString)
                .containsExactly(
                        "liblinear(balanced=no,cost=0.3,eps=0.01,loss=svm)",
                        "liblinear(balanced=no,cost=1.0,eps=0.01,loss=svm)",
                        "liblinear(balanced=no,cost=0.3,eps=0.01,loss=logistic)",
                        "liblinear(balanced=no,cost=1.0,eps=0.01,loss=logistic)");
        assertThat(TrainerSpec.parseAll("naive-bayes")).containsExactly(new TrainerSpec.NaiveBayes(1));
        assertThatThrownBy(() -> TrainerSpec.parseAll("logistic|naive-bayes"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("between the values of a setting");
    }
}
