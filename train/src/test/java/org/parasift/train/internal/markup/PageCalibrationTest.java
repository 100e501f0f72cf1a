package org.parasift.train.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.weights.Calibration;

class PageCalibrationTest {
    @Test
    void probabilitiesMatchTheWeightedErrorRates() {
        PageCalibration calibration = new PageCalibration(1);
        calibration.add(0, true, 2000);
        calibration.add(0, false, 8000);
        calibration.add(5, true, 9000);
        calibration.add(5, false, 1000);
        Calibration.Platt curve = calibration.fit();
        assertThat(curve.apply(0.5)).isCloseTo(0.2, within(0.001));
        assertThat(curve.apply(1 / (1 + Math.exp(-5)))).isCloseTo(0.9, within(0.001));
    }

    @Test
    void reversedScoresAreLeftUncalibrated() {
        PageCalibration calibration = new PageCalibration(1);
        calibration.add(-1, true, 10);
        calibration.add(1, false, 10);
        assertThat(calibration.fit()).isEqualTo(PageCalibration.IDENTITY);
    }

    @Test
    void curveAndOffsetAreFoldedIntoTheTrees() {
        Trees trees = Trees.builder(List.of("x"), new double[] {1})
                .tree(0, new Trees.Node.Leaf(3, 1))
                .build();
        Trees calibrated = PageCalibration.apply(new Calibration.Platt(0.5, 1), trees, -0.25);
        assertThat(calibrated.score(new float[1])).isCloseTo(0.5 * 4 + 1 - 0.25, within(1e-5));
    }
}
