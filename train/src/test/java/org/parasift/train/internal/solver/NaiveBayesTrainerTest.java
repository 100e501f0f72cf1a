package org.parasift.train.internal.solver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NaiveBayesTrainerTest {
    private static final List<String> LABELS = List.of("china", "other");

    /** The words are Chinese, Beijing, Shanghai, Macao, Tokyo and Japan. The first label has 8 of them, the second 3. */
    private static final FeatureMatrix ROWS = matrix(
            row(0, 2, 1, 0, 0, 0, 0), row(0, 2, 0, 1, 0, 0, 0), row(0, 1, 0, 0, 1, 0, 0), row(1, 1, 0, 0, 0, 1, 1));

    /** With alpha 1, "Chinese" has (5 + 1) / (8 + 6) and (1 + 1) / (3 + 6), and "Tokyo" has 1 / 14 and 2 / 9. */
    @ParameterizedTest
    @CsvSource({"1, 6, 1, 14, 2, 9", "0.5, 5.5, 0.5, 11, 1.5, 6"})
    void seenAndUnseenWordsHaveTheSameDivisor(
            double alpha, double chinese, double unseen, double total, double inOther, double otherTotal) {
        FeatureMatrix text = matrix(row(0, 3, 0, 0, 0, 1, 1));
        double china = Math.pow(chinese / total, 3) * Math.pow(unseen / total, 2);
        double other = Math.pow(inOther / otherTotal, 5);

        assertThat(NaiveBayesTrainer.train(ROWS, alpha).probabilities(text, 0)[0])
                .isCloseTo(china / (china + other), within(1e-9));
    }

    @Test
    void aNegativeCountIsTakenAsZero() {
        FeatureMatrix text = matrix(row(0, 1, 1));
        LinearFit signed = NaiveBayesTrainer.train(matrix(row(0, 2, -5), row(1, 1, 1)), 1);
        LinearFit clipped = NaiveBayesTrainer.train(matrix(row(0, 2, 0), row(1, 1, 1)), 1);

        assertThat(signed.probabilities(text, 0)).containsExactly(clipped.probabilities(text, 0));
    }

    private static FeatureMatrix.Row row(int label, float... counts) {
        return new FeatureMatrix.Row(IntStream.range(0, counts.length).toArray(), counts, label, 1);
    }

    private static FeatureMatrix matrix(FeatureMatrix.Row... rows) {
        return FeatureMatrix.of(LABELS, List.of(rows), rows[0].columns().length);
    }
}
