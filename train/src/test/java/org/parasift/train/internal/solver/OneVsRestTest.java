package org.parasift.train.internal.solver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.fit.FitterTest;
import org.parasift.train.internal.fit.MatrixExtractor;

/** Our solver of LibLinear's logistic regression, and on real texts also of its SVM, against LibLinear's own. */
class OneVsRestTest {
    private static final Weighting LENGTH_ONE = Weighting.SUBLINEAR_L2;

    @ParameterizedTest
    @CsvSource({
        "2,1,no",
        "5,1,no",
        "2,30,no",
        "5,0.1,yes",
        "2,1,yes",
    })
    @Tag("slow")
    @Tag("ci")
    void bothFindTheOneAnswer(int labels, double cost, String balanced) {
        for (Weighting weighting : List.of(Weighting.BINARY, LENGTH_ONE)) {
            FeatureMatrix rows = rows(FitterTest.rows(150, labels), weighting);
            LibLinearProblem exact = spec(cost, 1e-8, balanced);
            double[] ours = weights(solve(rows, exact));
            double[] theirs = weights(LibLinearTrainer.train(exact, rows, 3));
            double largest = 0;
            for (double weight : theirs) {
                largest = Math.max(largest, Math.abs(weight));
            }
            for (int i = 0; i < ours.length; i++) {
                assertThat(ours[i]).isCloseTo(theirs[i], within(1e-4 * largest));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void theUsualToleranceComesAsNearAsLibLinears(int labels) {
        FeatureMatrix rows = rows(FitterTest.rows(300, labels), LENGTH_ONE);
        LibLinearProblem usual = spec(1, 0.01, "no");
        double[] answer = weights(LibLinearTrainer.train(spec(1, 1e-8, "no"), rows, 3));
        double ours = distance(weights(solve(rows, usual)), answer);
        double theirs = distance(weights(LibLinearTrainer.train(usual, rows, 3)), answer);
        assertThat(ours).isLessThan(Math.max(2 * theirs, 0.01));
    }

    @Test
    void aRowThatWeighsTwiceIsAsIfItStoodTwice() {
        FeatureMatrix rows = rows(FitterTest.rows(90, 2), LENGTH_ONE);
        LibLinearProblem exact = spec(1, 1e-8, "no");
        float[] weight = new float[rows.size()];
        List<Integer> often = new ArrayList<>();
        for (int r = 0; r < weight.length; r++) {
            weight[r] = r % 3 == 0 ? 2 : 1;
            for (int i = 0; i < weight[r]; i++) {
                often.add(r);
            }
        }
        FeatureMatrix repeated = rows.subset(often.stream().mapToInt(r -> r).toArray());
        double[] weighed = weights(solve(rows.weighing(weight), exact));
        double[] twice = weights(solve(repeated, exact));
        double[] once = weights(solve(rows, exact));
        assertThat(distance(weighed, twice)).isLessThan(1e-5);
        assertThat(distance(weighed, once)).isGreaterThan(1e-2);
    }

    @Test
    void aProblemWithoutAnAnswerInTimeGoesToLibLinear() {
        List<Example> few = new ArrayList<>();
        SplittableRandom random = new SplittableRandom(5);
        for (int i = 0; i < 300; i++) {
            // Six words and labels that have nothing to do with them: every row stands against others.
            String text = "a".repeat(1 + random.nextInt(3)) + " " + "b".repeat(1 + random.nextInt(3));
            few.add(new Example(
                    Article.of("t" + i, List.of(text)), 0, "label" + random.nextInt(2), "", Sure.YES, "", i + 2));
        }
        FeatureMatrix rows = rows(few, Weighting.BINARY);
        LibLinearProblem hard = spec(1e7, 1e-9, "no");
        assertThat(OneVsRest.solve(rows, new SolverMatrix(rows), hard, 1)).isEqualTo(Optional.empty());
        assertThat(weights(LibLinearSolver.solve(hard, rows, 1))).hasSize(2 * rows.columns());
        float[] weights = new float[rows.size()];
        Arrays.fill(weights, 2);
        assertThatThrownBy(() -> LibLinearSolver.solve(hard, rows.weighing(weights), 1))
                .as("LibLinear would take no notice of the weights")
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("does not support weighted rows");
    }

    @ParameterizedTest
    @CsvSource({
        "0.5, 0.2, 3, 1",
        "0, -5, 400, 1",
        "0, 30, 1e-3, 1",
        "1e-9, -80, 1e4, 7",
        "6.9999, 80, 1e4, 7",
        "0.3, 0, 1e6, 1000",
    })
    void aStepSolvesItsEquation(double before, double agreement, double square, double cost) {
        double a = DualSolver.step(before, agreement, square, cost);
        assertThat(a).isStrictlyBetween(0.0, cost);
        double t = Math.log(a / (cost - a));
        double error = square * (a - before) + agreement + t;
        assertThat(error / (1 + square * a * (1 - a / cost))).isCloseTo(0, within(1e-5));
    }

    /**
     * On real texts, when they are at hand: trained on one in so many, compared on the others. LibLinear's own tolerance for
     * logistic loss leaves it farther from the answer than ours, so it is asked for a closer one.
     */
    @ParameterizedTest
    @CsvSource({"svm,0.01,agnews,8", "logistic,0.0001,agnews,8", "svm,0.01,newsgroups,12"})
    @Tag("slow")
    @EnabledIfSystemProperty(named = "parasift.data", matches = ".+", disabledReason = "requires -Dparasift.data=DIR")
    void heldOutTextsGetTheSameLabels(String loss, double theirEps, String data, int oneIn) throws IOException {
        Path file = Path.of(System.getProperty("parasift.data"), data + "-train.csv");
        assertSameHeldOutLabels(CorpusReader.readCsv(file, CsvColumns.USUAL), loss, theirEps, oneIn);
    }

    @ParameterizedTest
    @CsvSource({"svm,0.01", "logistic,0.0001"})
    void heldOutSeedParagraphsGetTheSameLabels(String loss, double theirEps) throws IOException {
        Path seeds = Path.of(System.getProperty("parasift.root", ".."), "seeds");
        assertSameHeldOutLabels(CorpusReader.readSeeds(seeds), loss, theirEps, 2);
    }

    private static void assertSameHeldOutLabels(Corpus corpus, String loss, double theirEps, int oneIn) {
        FeatureMatrix all = rows(corpus.counted(), LENGTH_ONE);
        FeatureMatrix rows = all.subset(
                IntStream.range(0, all.size()).filter(r -> r % oneIn == 0).toArray());
        boolean svm = loss.equals("svm");
        LibLinearProblem usual = new LibLinearProblem(svm, 1, 0.01, false);
        LinearFit ours = svm ? margins(rows, usual) : solve(rows, usual);
        LinearFit theirs = LibLinearTrainer.train(new LibLinearProblem(svm, 1, theirEps, false), rows, 3);

        int held = 0;
        int same = 0;
        for (int r = 0; r < all.size(); r++) {
            if (r % oneIn != 0) {
                held++;
                same += best(ours.scores(all, r)) == best(theirs.scores(all, r)) ? 1 : 0;
            }
        }
        assertThat((double) same / held).isGreaterThanOrEqualTo(0.999);
    }

    private static int best(double[] scores) {
        int best = 0;
        for (int l = 1; l < scores.length; l++) {
            best = scores[l] > scores[best] ? l : best;
        }
        return best;
    }

    private static double distance(double[] one, double[] other) {
        double squares = 0;
        double length = 0;
        for (int i = 0; i < one.length; i++) {
            squares += (one[i] - other[i]) * (one[i] - other[i]);
            length += other[i] * other[i];
        }
        return Math.sqrt(squares / length);
    }

    private static LinearFit solve(FeatureMatrix rows, LibLinearProblem spec) {
        return OneVsRest.solve(rows, new SolverMatrix(rows), spec, 3).orElseThrow();
    }

    private static LinearFit margins(FeatureMatrix rows, LibLinearProblem spec) {
        SvmProblem problem = SvmProblem.ofLabels(spec, rows, new int[rows.size()], 0, 3);
        float[][] weights = new float[problem.outputs()][];
        SvmSolver.solve(problem, false, (_, output, own) -> weights[output] = own, _ -> {});
        return new MarginScaling(1, 0, new double[rows.labels().size()]).applyTo(weights);
    }

    private static LibLinearProblem spec(double cost, double eps, String balanced) {
        return new LibLinearProblem(false, cost, eps, balanced.equals("yes"));
    }

    private static FeatureMatrix rows(List<Example> examples, Weighting weighting) {
        return MatrixExtractor.extract(
                examples,
                examples.stream().map(Example::label).distinct().sorted().toList(),
                Recipe.texts().with(weighting).compile());
    }

    /** Returns the weights without the biases, by column and then by label. */
    private static double[] weights(LinearFit fit) {
        return IntStream.range(0, fit.columns() * fit.labels())
                .mapToDouble(i -> fit.weight(i / fit.labels(), i % fit.labels()))
                .toArray();
    }
}
