package org.parasift.train.internal.finetune;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.DecisionPolicy;

class DropThresholdTest {
    @ParameterizedTest
    @CsvSource({"0, 0.7426", "299, 0.7426", "300, 0.5", "5000, 0.5"})
    void onlyManyArticlesMayLowerTheThreshold(int articles, double lowest) {
        DecisionPolicy base = new DecisionPolicy("spam", 0.2, 0.7426);
        assertThat(CorrectionFit.lowestThreshold(base, articles)).isEqualTo(lowest);
    }
}
