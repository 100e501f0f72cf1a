package org.parasift.builder.unrelated;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GibberishTest {
    private static List<String> texts(long seed) {
        Gibberish gibberish = new Gibberish(List.of("The kettle has boiled.", "Pass the butter!"), seed);
        return Stream.generate(gibberish::next).limit(200).toList();
    }

    @Test
    void theSeedDeterminesTheTexts() {
        assertThat(texts(1)).isEqualTo(texts(1)).isNotEqualTo(texts(2));
    }

    @Test
    void theTextsAreShortLinesThatMostlyDiffer() {
        assertThat(texts(1)).allMatch(text -> text.matches("[A-Za-z0-9 ]{1,150}\\.?"));
        assertThat(texts(1).stream().distinct()).hasSizeGreaterThan(180);
    }
}
