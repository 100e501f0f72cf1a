package org.parasift.io.internal.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonStringsTest {
    @Test
    void escapesAsJacksonDoes() {
        List<String> parts =
                List.of("a", "word ", "\"", "\\", "\n", "\t", "\0", "\u001f", "\u007f", "/", "é", "“", "😀");
        Random random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(30), 0, parts.size()).forEach(part -> text.append(parts.get(part)));
            String escaped = new String(JsonStringEncoder.getInstance().quoteAsString(text));
            assertThat(JsonStrings.quote(text.toString())).isEqualTo('"' + escaped + '"');
        }
    }

    @Test
    void escapesOnlyTheSurrogatesThatAreUnpaired() {
        assertThat(JsonStrings.quote("\uDE00\uD83D😀\uDE00\uD83D")).isEqualTo("\"\\uDE00\\uD83D😀\\uDE00\\uD83D\"");
    }
}
