package org.parasift.train.finetune;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.DecisionPolicy;

class DropThresholdTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 5, 100, 227, 5000})
    void aFineTunedThresholdHasAtMostFourDecimals(int articles) {
        DecisionPolicy base = new DecisionPolicy("spam", 0.2, 0.7426);
        double drop = CorrectionFit.lowestThreshold(base, articles);
        assertThat(drop).isBetween(0.5, base.drop());
        assertThat(Double.toString(drop)).matches("0\\.\\d{1,4}");
    }
}
