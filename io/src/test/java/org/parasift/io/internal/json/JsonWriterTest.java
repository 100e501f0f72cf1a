package org.parasift.io.internal.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonWriterTest {
    @Test
    void anObjectStandsOnOneLine() {
        JsonWriter inner = new JsonWriter().put("text", "a \"b\"\n");
        JsonWriter outer = new JsonWriter()
                .put("id", "a1")
                .put("start", 90)
                .putJson("probability", "0.50")
                .put("parts", List.of(inner, new JsonWriter()));
        assertThat(outer)
                .hasToString("{\"id\": \"a1\", \"start\": 90, \"probability\": 0.50,"
                        + " \"parts\": [{\"text\": \"a \\\"b\\\"\\n\"}, {}]}");
    }

    @Test
    void aTreeIsIndentedWithLineFeeds() {
        assertThat(JsonWriter.indented(Map.of("a", List.of(1, 2)))).isEqualTo("{\n  \"a\" : [ 1, 2 ]\n}\n");
    }
}
