package org.parasift.train.internal.scratch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
    void theOneWithTheMostRightAnswersOnHeldOutFoldsIsTrained() throws IOException {
        // Calibration comes after the choice, and may move a label near an even chance.
        TrainingOptions.Builder options = TrainingOptions.builder()
                .scratchOption("trainer")
                .calibration(CalibrationMethod.NONE)
                .addRecipe(new NamedRecipe("texts", Recipe.texts()))
                .addRecipe(new NamedRecipe("usual", Recipe.articles()));
        TrainerSpec.parseAll("logistic(epochs=1|5)").forEach(options::addTrainer);
        Outcome.FromScratch result = (Outcome.FromScratch) Runs.train(Runs.read(SEEDS), options, Progress.NONE);
        Choice choice = result.choice().orElseThrow();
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
        assertThat(result.warnings()).anyMatch(warning -> warning.contains("chosen among 4"));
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
