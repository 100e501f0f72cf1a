package org.parasift.train.internal.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.SimulatedPredictions;
import org.parasift.train.internal.tuning.LabelOptions;

class ThresholdChoiceTest {

    private static final List<String> LABELS = List.of("common", "rare");

    /** Returns a fold in which one row in ten is rare, given the probability of that label for each kind of row. */
    private static List<Prediction> fold(double ofCommonRows, double ofRareRows) {
        return IntStream.range(0, 100)
                .mapToObj(i -> i < 10 ? row("rare", ofRareRows) : row("common", ofCommonRows))
                .toList();
    }

    private static Prediction row(String actual, double rare) {
        return new Prediction(
                Example.ofText("", "text", actual, ""), LABELS.get(rare > 0.5 ? 1 : 0), List.of(1 - rare, rare));
    }

    @ParameterizedTest
    @CsvSource({"0.05, 0.15", "0.2, 0.4", "0.4, 0.9"})
    void thresholdSeparatesTheLabels(double common, double rare) {
        ThresholdChoice choice =
                ThresholdChoice.of(Collections.nCopies(3, fold(common, rare)), LABELS, LabelOptions.DEFAULT);

        assertThat(choice.thresholds().select(new double[] {1 - common, common}))
                .isZero();
        assertThat(choice.thresholds().select(new double[] {1 - rare, rare})).isOne();
        assertThat(choice.predictions()).hasSize(300).noneMatch(Prediction::isWrong);
        assertThat(choice.predictions().get(0).probabilities()).containsExactly(1 - rare, rare);
    }

    @Test
    void foldIsScoredWithTheThresholdOfTheOthers() {
        List<Prediction> rows = ThresholdChoice.of(
                        List.of(fold(0.05, 0.15), fold(0.4, 0.9)), LABELS, LabelOptions.DEFAULT)
                .predictions();

        assertThat(rows.subList(0, 100)).extracting(Prediction::label).containsOnly("common");
        assertThat(rows.subList(100, 200)).extracting(Prediction::label).containsOnly("rare");
    }

    @Test
    void labelsOfSimilarFrequencyKeepTheMostProbableLabel() {
        List<Prediction> fold = List.of(
                row("common", 0.45), row("common", 0.46), row("common", 0.2), row("rare", 0.48), row("rare", 0.7));

        ThresholdChoice choice = ThresholdChoice.of(Collections.nCopies(5, fold), LABELS, LabelOptions.DEFAULT);

        assertThat(choice.thresholds()).isEqualTo(LabelThresholds.NONE);
        assertThat(choice.predictions().subList(0, 5)).isEqualTo(fold);
    }

    @Test
    void thresholdsThatScoreBelowTheMostProbableLabelAreNotSelected() {
        List<Prediction> fold = new ArrayList<>(Collections.nCopies(18, row("common", 0.1)));
        fold.addAll(List.of(row("common", 0.49), row("rare", 0.9), row("rare", 0.9), row("rare", 0.9)));

        ThresholdChoice choice = ThresholdChoice.of(List.of(fold, fold), LABELS, LabelOptions.DEFAULT);

        assertThat(choice.thresholds()).isEqualTo(LabelThresholds.NONE);
        assertThat(choice.predictions()).noneMatch(Prediction::isWrong);
    }

    @Test
    void everyExponentSelectsTheLabelThatItsThresholdsDo() {
        List<Prediction> rows = SimulatedPredictions.of(300, 1, 12, 1);
        List<LabelThresholds> candidates = IntStream.rangeClosed(0, 20)
                .mapToObj(step -> new LabelThresholds(IntStream.range(0, 12)
                        .mapToObj(label -> Math.pow(label + 1, -step / 10.0) / 2)
                        .toList()))
                .toList();

        ExponentCounts counts = new ExponentCounts(rows, SimulatedPredictions.labels(12), candidates);

        for (int step = 0; step < candidates.size(); step++) {
            int[] actualOrPredicted = new int[12];
            for (Prediction row : rows) {
                double[] probabilities = row.probabilities().stream()
                        .mapToDouble(Double::doubleValue)
                        .toArray();
                actualOrPredicted[
                        SimulatedPredictions.labels(12).indexOf(row.example().label())]++;
                actualOrPredicted[candidates.get(step).select(probabilities)]++;
            }
            assertThat(counts.actualOrPredicted[step]).isEqualTo(actualOrPredicted);
        }
    }

    @Test
    void equallyFrequentLabelsNeedNoThresholds() {
        List<Prediction> fold = List.of(row("common", 0.1), row("rare", 0.3));

        assertThat(ThresholdChoice.of(List.of(fold, fold), LABELS, LabelOptions.DEFAULT)
                        .thresholds())
                .isEqualTo(LabelThresholds.NONE);
    }
}
