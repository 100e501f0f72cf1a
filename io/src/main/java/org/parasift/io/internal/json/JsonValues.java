package org.parasift.io.internal.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Replaces {@code JsonNode.valueStream}, which the Jackson 2.18 of Spark 4.0 lacks. */
public final class JsonValues {
    private JsonValues() {}

    /** Returns the elements of an array or the values of an object. */
    public static Stream<JsonNode> of(JsonNode node) {
        return StreamSupport.stream(node.spliterator(), false);
    }
}
