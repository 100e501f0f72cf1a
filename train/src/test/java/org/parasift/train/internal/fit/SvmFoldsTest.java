package org.parasift.train.internal.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.eval.CrossValidator.Fold;

class SvmFoldsTest {

    private static final TrainerSpec.LibLinear SVM =
            new TrainerSpec.LibLinear(TrainerSpec.LibLinear.Loss.SVM, 1, 0.6, false);

    /** The held-out probabilities come from the matrix. An exported model reads the text, and has rounded weights. */
    @ParameterizedTest
    @CsvSource({"2,texts", "2,texts+vectors", "5,texts", "5,words+vectors", "3,articles"})
    void anExportedModelGivesTheHeldOutProbabilities(int labels, String recipe) {
        Corpus corpus = corpus(FitterTest.rows(200, labels));

        for (Fold fold : fit(corpus, recipe).folds()) {
            List<Example> rows =
                    fold.predictions().stream().map(Prediction::example).toList();
            List<Prediction> exported =
                    Fold.of(fold.model().orElseThrow(), corpus.labels(), rows).predictions();
            for (int r = 0; r < rows.size(); r++) {
                for (int label = 0; label < labels; label++) {
                    assertThat(exported.get(r).probabilities().get(label))
                            .isCloseTo(fold.predictions().get(r).probabilities().get(label), within(0.02));
                }
            }
        }
    }

    @Test
    void labelsThatAreDrawnAtRandomScoreNoBetterThanChance() {
        SplittableRandom random = new SplittableRandom(1);
        Corpus corpus = corpus(FitterTest.rows(1000, 4).stream()
                .map(row -> row.withLabel(random.nextBoolean() ? "a" : "b", "", row.sure()))
                .toList());

        List<Prediction> heldOut = fit(corpus, "texts").folds().stream()
                .flatMap(fold -> fold.predictions().stream())
                .toList();

        assertThat(heldOut.stream().filter(Prediction::isWrong).count()).isBetween(450L, 550L);
        assertThat(heldOut.stream()
                        .mapToDouble(row -> Collections.max(row.probabilities()))
                        .average()
                        .orElseThrow())
                .as("the mean confidence")
                .isLessThan(0.56);
    }

    private static SvmFolds fit(Corpus corpus, String recipe) {
        ExtractedRows rows =
                new ExtractedRows(corpus.counted(), Recipe.named(recipe).orElseThrow());
        return SvmFolds.fit(rows, Split.of(corpus, 1), SVM, 1, true, _ -> {});
    }

    private static Corpus corpus(List<Example> rows) {
        return new Corpus("t", "t", true, rows.stream().map(Example::article).toList(), rows, new TreeMap<>(), 0);
    }
}
