package org.parasift.train.internal.scratch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.train.Runs;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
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

    @ParameterizedTest
    @CsvSource(textBlock = """
            # scored, of all, wins, losses, dropped
            800,  2000, 10, 30, true
            800,  2000, 20, 20, false
            1600, 2000, 20, 20, true
            1600, 2000, 30, 20, false
            400,  1000, 0,  50, false
            """)
    void aCandidateIsDroppedOnceAClearLeadIsUnlikely(int scored, int all, int wins, int losses, boolean dropped) {
        List<Prediction> first =
                IntStream.range(0, all).mapToObj(i -> prediction(i >= wins)).toList();
        List<Prediction> other = IntStream.range(0, scored)
                .mapToObj(i -> prediction(i < scored - losses))
                .toList();

        assertThat(Candidates.hasLost(other, first)).isEqualTo(dropped);
    }

    private static Prediction prediction(boolean isRight) {
        return new Prediction(Example.ofText("1", "text", "a", ""), isRight ? "a" : "b", List.of(0.5, 0.5));
    }

    @Test
    void theScoresOfADroppedCandidateSayWhichFoldsTheyCover() throws IOException {
        // Every candidate gets every row right, so none can overtake the first.
        SplittableRandom random = new SplittableRandom(1);
        StringBuilder table = new StringBuilder("label,text\n");
        for (int row = 0; row < 700; row++) {
            String label = row % 2 == 0 ? "sports" : "finance";
            table.append(label + "," + label + " w" + random.nextInt(500) + " w" + row + "\n");
        }
        Path file = Files.writeString(folder.resolve("table.csv"), table);

        Outcome.FromScratch result =
                (Outcome.FromScratch) Runs.train(Runs.read(file), TrainingOptions.builder(), Progress.NONE);

        Choice choice = result.choice().orElseThrow();
        assertThat(choice.tried()).extracting(Choice.Tried::folds).containsExactly(5, 4, 4);
        assertThat(choice.lines().get(1)).endsWith("(dropped after 4 folds)");
        assertThat(result.metrics().at("/choice/1/folds").asInt()).isEqualTo(4);
        assertThat(result.predictions()).hasSize(700);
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
