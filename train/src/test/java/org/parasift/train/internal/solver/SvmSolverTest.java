package org.parasift.train.internal.solver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.SolverModel;
import org.parasift.train.fit.SolverTrainer;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.fit.FitterTest;
import org.parasift.train.internal.fit.MatrixExtractor;
import org.parasift.train.internal.tribuo.MatrixDataset;
import org.tribuo.Dataset;
import org.tribuo.ImmutableDataset;
import org.tribuo.Model;
import org.tribuo.classification.Label;
import org.tribuo.classification.liblinear.LibLinearClassificationTrainer;
import org.tribuo.classification.liblinear.LinearClassificationType;
import org.tribuo.classification.liblinear.LinearClassificationType.LinearType;

class SvmSolverTest {

    private static final LibLinearProblem EXACT = new LibLinearProblem(true, 1, 1e-4, false);

    /** The scaling of margins multiplies all weights by one factor, and adds the same to the scores of equally frequent labels. */
    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void asATribuoTrainerItFindsTheMarginsOfTribuosLibLinear(int labels) {
        Dataset<Label> data = ImmutableDataset.copyDataset(new MatrixDataset(rows(150, labels)));
        SolverModel ours = new SolverTrainer(TrainerSpec.parse("liblinear(loss=svm,cost=2,eps=0.0001)"), 1).train(data);
        Model<Label> theirs = new LibLinearClassificationTrainer(
                        new LinearClassificationType(LinearType.L2R_L2LOSS_SVC_DUAL), 2, 1000, 1e-6)
                .train(data);

        List<Double> factors = new ArrayList<>();
        for (org.tribuo.Example<Label> example : data) {
            var probabilities = ours.predict(example).getOutputScores();
            var margins = theirs.predict(example).getOutputScores();
            String own = example.getOutput().getLabel();
            String other = own.equals("label0") ? "label1" : "label0";
            factors.add(Math.log(score(probabilities, own) / score(probabilities, other))
                    / (score(margins, own) - score(margins, other)));
        }

        assertThat(factors.getFirst()).isPositive();
        assertThat(factors)
                .allSatisfy(factor -> assertThat(factor / factors.getFirst()).isCloseTo(1, within(2e-3)));
    }

    @ParameterizedTest
    @CsvSource({"2,1,false", "5,1,false", "2,30,false", "5,0.1,true", "2,1,true", "7,1,false"})
    void theWeightsAreThoseOfLibLinear(int labels, double cost, boolean balanced) {
        FeatureMatrix all = rows(200, labels);
        FeatureMatrix rows = all.subset(IntStream.range(0, all.size())
                .filter(r -> r < 100 || all.label()[r] > 0)
                .toArray());

        float[][] ours = onAll(problem(new LibLinearProblem(true, cost, 1e-4, balanced), rows, 5));
        LinearFit theirs = LibLinearTrainer.train(new LibLinearProblem(true, cost, 1e-8, balanced), rows, 3);

        for (int output = 0; output < ours.length; output++) {
            for (int column = 0; column <= rows.columns(); column++) {
                assertThat((double) ours[output][column])
                        .isCloseTo(theirs.weight(column, labels == 2 ? 1 : output), within(1e-3));
            }
        }
    }

    /** With other numbers of folds than five, the problems of a label are spread over several blocks. */
    @ParameterizedTest
    @ValueSource(ints = {2, 5, 10})
    void aFoldIsFittedAsIfItsRowsWereNotThere(int folds) {
        FeatureMatrix rows = rows(140, 3);

        float[][] heldOut = SvmSolver.solve(problem(EXACT, rows, folds), false, (_, _, _) -> {}, _ -> {});

        for (int fold = 0; fold < folds; fold++) {
            int left = fold;
            int[] kept = IntStream.range(0, rows.size())
                    .filter(r -> r / 3 % folds != left)
                    .toArray();
            LinearFit without = LibLinearTrainer.train(EXACT, rows.subset(kept), 3);
            for (int r = 0; r < rows.size(); r++) {
                for (int label = 0; label < 3 && r / 3 % folds == fold; label++) {
                    assertThat((double) heldOut[r][label]).isCloseTo(without.scores(rows, r)[label], within(1e-3));
                }
            }
        }
    }

    @Test
    void aRowThatWeighsTwiceIsAsIfItAppearedTwice() {
        FeatureMatrix rows = rows(90, 2);
        float[] weights = new float[rows.size()];
        Arrays.fill(weights, 0, 30, 2);
        Arrays.fill(weights, 30, 80, 1);
        FeatureMatrix repeated = rows.subset(
                IntStream.concat(IntStream.range(0, 80), IntStream.range(0, 30)).toArray());

        assertThat(onAll(problem(EXACT, rows.weighing(weights), 5))[0])
                .containsExactly(onAll(problem(EXACT, repeated, 5))[0], within(1e-3f));
    }

    @Test
    void offsetsThatAreAlreadyRightLeaveNothingToLearn() {
        FeatureMatrix rows = rows(60, 2);
        float[] offsets = new float[rows.size()];
        for (int r = 0; r < offsets.length; r++) {
            offsets[r] = rows.label()[r] == 1 ? 1.5f : -1.5f;
        }

        assertThat(onAll(problem(EXACT, rows, 5).withOffsets(offsets))[0]).containsOnly(0);
    }

    @Test
    void theResultDoesNotDependOnTheThreads() throws Exception {
        SvmProblem problem = problem(new LibLinearProblem(true, 1, 0.6, false), rows(400, 9), 5);
        float[][] expected = onAll(problem);

        for (int threads : new int[] {1, 5}) {
            try (ForkJoinPool pool = new ForkJoinPool(threads)) {
                assertThat(pool.submit(() -> onAll(problem)).get()).isDeepEqualTo(expected);
            }
        }
    }

    @Test
    void progressCanEndTheRun() {
        SvmProblem problem = problem(EXACT, rows(1000, 50), 5);

        assertThatThrownBy(() -> SvmSolver.solve(problem, false, (_, _, _) -> {}, _ -> {
                    throw new CancellationException();
                }))
                .isInstanceOf(CancellationException.class);
    }

    private static double score(Map<String, Label> scores, String label) {
        return Objects.requireNonNull(scores.get(label)).getScore();
    }

    private static SvmProblem problem(LibLinearProblem settings, FeatureMatrix rows, int folds) {
        int[] foldOfRow =
                IntStream.range(0, rows.size()).map(r -> r / 3 % folds).toArray();
        return SvmProblem.ofLabels(settings, rows, foldOfRow, folds, 1);
    }

    private static float[][] onAll(SvmProblem problem) {
        float[][] weights = new float[problem.outputs()][];
        SvmSolver.solve(problem, false, (_, output, own) -> weights[output] = own, _ -> {});
        return weights;
    }

    private static FeatureMatrix rows(int count, int labels) {
        List<Example> examples = FitterTest.rows(count, labels);
        return MatrixExtractor.extract(
                examples,
                examples.stream().map(Example::label).distinct().sorted().toList(),
                Recipe.texts().with(Weighting.SUBLINEAR_L2).compile());
    }
}
