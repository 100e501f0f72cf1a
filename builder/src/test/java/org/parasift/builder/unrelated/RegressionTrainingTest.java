package org.parasift.builder.unrelated;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.classify.internal.parts.unrelated.Evidence;
import org.parasift.classify.internal.parts.unrelated.Inputs;
import org.parasift.classify.internal.parts.unrelated.Regression;

class RegressionTrainingTest {
    @ParameterizedTest
    @ValueSource(doubles = {1e-8, 1e-6, 1e-4})
    void ignoresANearlyConstantInput(double difference) {
        Inputs spam = inputs(0.9, 0.1);
        assertThat(fit(difference).score(spam)).isPositive().isEqualTo(fit(0).score(spam));
    }

    @Test
    void usesAnInputThatVaries() {
        Regression regression = fit(0.1);
        assertThat(regression.score(inputs(0.9, 0.6))).isGreaterThan(regression.score(inputs(0.9, 0.5)));
    }

    /** Fits story and spam whose topic probabilities differ by the given amount. */
    private static Regression fit(double difference) {
        RegressionTraining training = new RegressionTraining("unrelated.single");
        training.add(inputs(0.1, 0.5), false, 50);
        training.add(inputs(0.9, 0.5 + difference), true, 50);
        return training.fit(BuiltInSettings.defaults(), new HashMap<>());
    }

    private static Inputs inputs(double network, double topic) {
        Inputs inputs = new Inputs();
        inputs.setProbability(Evidence.NETWORK_SCORE, network);
        inputs.setProbability(Evidence.TOPIC_SCORE, topic);
        return inputs;
    }
}
