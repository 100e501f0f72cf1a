package org.parasift.train.internal.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.multilabel.LabelRule;
import org.parasift.train.eval.MultiLabelScores;

class MultiLabelCalibrationTest {
    private static final int[] SUPPORT = {1000, 300, 100, 30, 20, 10};

    /** Scores like an SVM's: near -1 unless the label applies, and then the lower the rarer the label. */
    private static HeldOutLabelScores heldOut(long seed) {
        Random random = new Random(seed);
        List<float[]> scores = new ArrayList<>();
        List<int[]> actual = new ArrayList<>();
        for (int text = 0; text < 2000; text++) {
            int[] labels = IntStream.range(0, SUPPORT.length)
                    .filter(label -> random.nextInt(2000) < SUPPORT[label])
                    .toArray();
            float[] row = new float[SUPPORT.length];
            for (int label = 0; label < row.length; label++) {
                double mean = Arrays.binarySearch(labels, label) >= 0 ? 1 - 0.3 * label : -1;
                row[label] = (float) (mean + random.nextGaussian() * 0.5 / (1 + label));
            }
            scores.add(row);
            actual.add(labels);
        }
        return new HeldOutLabelScores(scores, actual);
    }

    private static MultiLabelScores score(HeldOutLabelScores heldOut, MultiLabelCalibration calibration) {
        return MultiLabelScores.of(
                heldOut.actual().stream().map(MultiLabelCalibrationTest::names).toList(),
                heldOut.scores().stream()
                        .map(row -> names(calibration.select(row)))
                        .toList());
    }

    private static List<String> names(int[] labels) {
        return Arrays.stream(labels).mapToObj(Integer::toString).toList();
    }

    @Test
    void theSweepCountsWhatTheRuleSelects() {
        HeldOutLabelScores heldOut = heldOut(1);
        double[] shifts = {0, 0.1, 0.2, 0.3, 0.4, 0.5};
        double[] thresholds = {-0.8, -0.1, 0.4};
        for (boolean atLeastOne : new boolean[] {false, true}) {
            ThresholdSweep sweep = new ThresholdSweep(heldOut, shifts, thresholds, atLeastOne);
            for (int i = 0; i < thresholds.length; i++) {
                LabelRule rule = new LabelRule(thresholds[i], atLeastOne);
                MultiLabelScores direct = score(heldOut, new MultiLabelCalibration(1, shifts, rule, Calibration.NONE));
                assertThat(sweep.meanOfMicroAndMacroF1(i))
                        .isCloseTo((direct.microF1() + direct.macroF1()) / 2, within(1e-12));
            }
        }
    }

    @Test
    void rareLabelsGetALowerThresholdWhichHelpsOnNewData() {
        MultiLabelCalibration fitted = MultiLabelCalibration.fit(heldOut(1), SUPPORT);
        MultiLabelCalibration zero =
                new MultiLabelCalibration(1, new double[SUPPORT.length], new LabelRule(0, false), Calibration.NONE);
        assertThat(fitted.offsets()).isSorted().doesNotHaveDuplicates();
        assertThat(fitted.rule().atLeastOne()).as("many texts have no label").isFalse();
        assertThat(score(heldOut(2), fitted).macroF1())
                .isGreaterThan(score(heldOut(2), zero).macroF1() + 0.2);
    }

    @Test
    void probabilitiesAddUpToTheNumberOfLabelsOnNewData() {
        MultiLabelCalibration fitted = MultiLabelCalibration.fit(heldOut(1), SUPPORT);
        HeldOutLabelScores fresh = heldOut(2);
        double expected = 0;
        for (float[] row : fresh.scores()) {
            for (int label = 0; label < row.length; label++) {
                expected += fitted.curve().apply(Logistic.of(fitted.slope() * row[label] + fitted.offsets()[label]));
            }
        }
        int actual = fresh.actual().stream().mapToInt(labels -> labels.length).sum();
        assertThat(expected).isCloseTo(actual, within(0.03 * actual));
    }

    @Test
    void scoresWithoutInformationKeepTheTrainersBoundary() {
        float[] unknown = {Float.NEGATIVE_INFINITY, Float.POSITIVE_INFINITY};
        HeldOutLabelScores heldOut =
                new HeldOutLabelScores(List.of(unknown, unknown), List.of(new int[] {0}, new int[] {1}));
        MultiLabelCalibration fitted = MultiLabelCalibration.fit(heldOut, new int[] {1, 1});
        assertThat(fitted.rule()).isEqualTo(new LabelRule(0, true));
        assertThat(fitted.offsets()).containsExactly(0, 0);
    }
}
