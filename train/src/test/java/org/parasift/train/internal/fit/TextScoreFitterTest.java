package org.parasift.train.internal.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.model.TextScores;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.text.Article;
import org.parasift.train.fit.TrainerSpec;

class TextScoreFitterTest {
    private static final Extractor WORDS = Recipe.texts().compile();
    private static final List<String> TEXTS = List.of("army", "gown", "treaty");

    /** Has 20 rows of each text in turn, of which only those of "gown" are positive. */
    private final TextScoreFitter fitter = fitter();

    @Test
    void aScoreFavoursThePositiveRowsAndLearnsOnlyFromTheChosenOnes() {
        int[] chosen =
                IntStream.range(0, fitter.size()).filter(row -> row % 3 != 2).toArray();
        TextScores score = TextScoreFitter.together(List.of(fitter.fit(chosen, 1)));
        assertThat(logOdds(score, "gown")).isGreaterThan(1);
        assertThat(logOdds(score, "army")).isLessThan(-1);
        assertThat(logOdds(score, "treaty")).isEqualTo(logOdds(score, "unseen"));
    }

    @Test
    void rowsOfOneLabelAreRefused() {
        assertThatThrownBy(() -> fitter.fit(new int[] {0, 2, 3}, 1))
                .isInstanceOf(TooFewRowsException.class)
                .hasMessageContaining("0 of 3 rows");
    }

    private static TextScoreFitter fitter() {
        List<long[]> rows = IntStream.range(0, 60)
                .mapToObj(row -> features(TEXTS.get(row % 3)))
                .map(vector ->
                        IntStream.range(0, vector.size()).mapToLong(vector::key).toArray())
                .toList();
        float[] weights = new float[rows.size()];
        Arrays.fill(weights, 1);
        return TextScoreFitter.ofKeyRows(rows, weights, 1000, new TrainerSpec.Logistic(5, 1.0, 0.1))
                .labelled("fashion", row -> row % 3 == 1);
    }

    private static double logOdds(TextScores score, String text) {
        double[] result = new double[1];
        score.score(features(text), result);
        return result[0];
    }

    private static FeatureBuffer features(String text) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(Article.of(text, List.of(text)), WORDS.tokenizer());
        FeatureBuffer vector = new FeatureBuffer();
        WORDS.extract(page, 0, vector);
        return vector;
    }
}
