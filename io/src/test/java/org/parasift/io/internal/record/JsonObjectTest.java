package org.parasift.io.internal.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;

class JsonObjectTest {
    private static final String TAGGED = "{'title': 'Talks', 'tags': ['a', 'b'], 'text': 'They met.'}";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'id': 12345678901, 'text': 'TEXT', 'score': NaN, 'rank': -1.50, 'paid': true, 'by': null}",
                "{'title': 'One',\n'title': 'Two', 'text': 'First.', 'text': 'TEXT'}",
                "{'data': {'url': 'https://example.org', 'content': 'TEXT'}, 'meta': {'tags': [[1], {'a': []},]}}",
                "{'title': 'Talks', 'paragraphs': ['TEXT', 'TEXT'], 'vector': [0.5, 1]}",
                "{'text': {'blocks': [{'type': 'paragraph', 'text': 'TEXT'}]}}"
            })
    void theMetadataOfAShortTextIsTheWholeTree(String record) throws IOException {
        JsonObject read = read(record.replace("TEXT", "The envoys met."));
        assertThat(read.metadata())
                .isEqualTo(read.tree())
                .hasToString(read.tree().toString());
    }

    @Test
    void aCallerMayChangeItsTree() throws IOException {
        JsonObject read = read(TAGGED);
        JsonNode own = ((ObjectNode) read.metadata()).put("title", "Other");
        ((ArrayNode) own.path("tags")).add("c").remove(0);
        assertThat(own.path("tags")).hasToString("[\"b\",\"c\"]");
        assertThat(read.metadata()).isEqualTo(read.tree());
    }

    private JsonObject read(String record) throws IOException {
        Path file = Files.writeString(folder.resolve("a.json"), record.replace('\'', '"'));
        try (InputDocuments documents = InputDocuments.open(file, ReadSettings.DEFAULT)) {
            return ((InputDocument.Text) documents.next()).origin().json().orElseThrow();
        }
    }
}
