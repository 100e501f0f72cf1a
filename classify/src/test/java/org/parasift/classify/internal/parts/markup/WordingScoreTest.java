package org.parasift.classify.internal.parts.markup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.features.internal.hash.FeatureKeys;

class WordingScoreTest {
    @Test
    void addsEachOccurrenceOfAnNGramAsTheModelFormatDescribes() {
        long zeroColon = FeatureKeys.of("wording:0:");
        WordingScore score =
                new WordingScore(LinearWeights.sorted(new double[] {-1}, new long[] {zeroColon}, new double[] {3}));
        // With its two line feeds, the line has 6 + 5 + 4 + 3 n-grams.
        assertThat(score.of("7:9:")).isCloseTo(-1 + 2 * 3 / Math.sqrt(18), within(1e-9));
    }

    @Test
    void ignoresCaseAndTheValuesOfDigits() {
        assertThat(WordingScore.keys("ФОТО 12")).isEqualTo(WordingScore.keys("фото ٣٤"));
        assertThat(WordingScore.keys("фото 12")).isNotEqualTo(WordingScore.keys("фото: 12"));
    }

    @Test
    void readsOnlyTheEndsOfALongLine() {
        String head = "a".repeat(100);
        String tail = "z".repeat(60);
        assertThat(WordingScore.keys(head + "m".repeat(5000) + tail)).isEqualTo(WordingScore.keys(head + "n" + tail));
    }
}
