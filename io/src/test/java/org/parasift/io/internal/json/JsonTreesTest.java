package org.parasift.io.internal.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTreesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "null",
                "'text', 'next': 1",
                "[1, {'a': null}]",
                "{'a': 'x', 'b': true, 'c': null, 'a': false}",
                "{'a': -7, 'b': 3000000000, 'c': 100000000000000000000, 'd': 1.50, 'e': 1e400}",
                "{'a': {'b': [1]}, 'c': [], 'd': {}, 'e': 'last'}"
            })
    void aTreeEqualsJacksons(String example) throws IOException {
        String json = example.replace('\'', '"');
        try (JsonParser parser = new JsonFactory().createParser(json)) {
            parser.nextToken();
            assertThat(JsonTrees.read(parser, JsonTrees.mapper()::reader)).isEqualTo(new ObjectMapper().readTree(json));
        }
    }
}
