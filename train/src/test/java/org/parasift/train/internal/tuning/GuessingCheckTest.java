package org.parasift.train.internal.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;

class GuessingCheckTest {
    private static final List<String> LABELS = List.of("no", "yes");

    private static List<Prediction> rows(int count, String actual, String predicted) {
        List<Double> probabilities = predicted.equals("yes") ? List.of(0.0, 1.0) : List.of(1.0, 0.0);
        return Collections.nCopies(
                count,
                new Prediction(Example.ofText(actual + predicted, "text", actual, ""), predicted, probabilities));
    }

    @ParameterizedTest(name = "{5}")
    @CsvSource({
        "10,  0,  0,  10, false, perfect",
        "1,   0,  0,  19, false, perfect on a single rare row",
        "15,  5, 40, 940, false, finds a rare label but is less accurate than the most frequent one",
        "0,  50,  0, 950, true,  always the most frequent label",
        "12,  8,  8,  12, true,  right more often by chance",
        "0,  20, 20,   0, true,  reversed"
    })
    void warnsUnlessThePredictionsClearlyAgreeWithTheLabels(
            int found, int missed, int falseAlarms, int rejected, boolean warns, String description) {
        List<Prediction> rows = new ArrayList<>(rows(found, "yes", "yes"));
        rows.addAll(rows(missed, "yes", "no"));
        rows.addAll(rows(falseAlarms, "no", "yes"));
        rows.addAll(rows(rejected, "no", "no"));
        assertThat(GuessingCheck.warning(Scores.of(LABELS, rows, 1, Intervals.NONE))
                        .isPresent())
                .isEqualTo(warns);

        MultiLabelScores.Counts counts = new MultiLabelScores.Counts(found + missed, found + falseAlarms, found);
        MultiLabelScores asTag =
                new MultiLabelScores(rows.size(), found + rejected, new TreeMap<>(Map.of("yes", counts)));
        assertThat(GuessingCheck.warning(asTag).isPresent()).isEqualTo(warns);
    }
}
