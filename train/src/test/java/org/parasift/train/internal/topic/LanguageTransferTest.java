package org.parasift.train.internal.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.internal.settings.Settings;

class LanguageTransferTest {
    private static final Settings SETTINGS = Settings.defaults();
    private static final double[] ORIGINAL = {-3, -1, 1, 3};

    @Test
    void measuresOffsetSlopeAndScatter() {
        // Each value is 2 below its original, with errors of 0.5 that are uncorrelated with it.
        LanguageTransfer transfer = LanguageTransfer.of(ORIGINAL, new double[] {-4.5, -3.5, -1.5, 1.5});
        assertThat(transfer.offset()).isCloseTo(-2, within(1e-9));
        assertThat(transfer.slope()).isCloseTo(Math.sqrt(21 / 20.0), within(1e-9));
        assertThat(transfer.scatter()).isCloseTo(Math.sqrt(0.5), within(1e-9));
        assertThat(transfer.isReliable(SETTINGS)).isTrue();
    }

    @Test
    void flatNoisyAndConstantScoresAreUnreliable() {
        for (double[] translated : new double[][] {{-0.3, -0.1, 0.1, 0.3}, {3, -9, -3, 9}, {0, 0, 0, 0}}) {
            assertThat(LanguageTransfer.of(ORIGINAL, translated).isReliable(SETTINGS))
                    .as(Arrays.toString(translated))
                    .isFalse();
        }
    }

    @Test
    void everyLanguageOfTheSettingsHasTheSameNumberOfPassages() {
        var passages = Passages.of(VectorTable.builtIn());
        assertThat(passages.keySet()).containsAll(SETTINGS.list("topic.languages"));
        assertThat(passages.values()).extracting(List::size).containsOnly(22);
    }
}
