package org.parasift.io.internal.objects;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.io.internal.stream.MalformedDataException;

class JsonLimitsTest {
    @Test
    void exceededLimitsOfTheParserAreDescribedPlainly() {
        assertRejected("[".repeat(3000) + "]".repeat(3000), "deeply nested JSON (expected at most 1000 levels)");
        assertRejected("1".repeat(2000), "a very long number (expected at most 1000 digits)");
        assertRejected(
                "{\"" + "n".repeat(60_000) + "\":1}", "a very long field name (expected at most 50000 characters)");
    }

    private static void assertRejected(String value, String message) {
        assertThatThrownBy(() -> JsonSyntax.tree("{\"value\":" + value + "}"))
                .isInstanceOf(MalformedDataException.class)
                .hasMessage(message);
    }
}
