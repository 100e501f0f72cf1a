package org.parasift.train.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.eval.Chances;

class ChartsTest {
    private static final Pattern VISIBLE_BAR = Pattern.compile("<rect class=\"(\\w+)\"[^>]* height=\"(?!0\\.00)");

    /** The class {@code yes} is orange, and {@code no} is blue. */
    @ParameterizedTest
    @CsvSource({
        "business, sport, sport, no",
        "business, sport, business, yes",
        "on-topic, spam, spam, yes",
        "on-topic, spam, on-topic, no"
    })
    void orangeBarsCountWrongPredictionsOrSpam(String other, String predicted, String actual, String style) {
        Prediction row = new Prediction(Example.ofText("a", "A text.", actual, ""), predicted, List.of(0.1, 0.9));
        String svg = Charts.histogram(Chances.of(List.of(other, predicted), List.of(row)));
        assertThat(VISIBLE_BAR.matcher(svg).results().map(bar -> bar.group(1))).containsExactly(style);
    }
}
