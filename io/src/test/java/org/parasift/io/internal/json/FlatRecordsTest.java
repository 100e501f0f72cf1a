package org.parasift.io.internal.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlatRecordsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | {"site": "a.example", "source": "Wire", "tags": ["x"], "text": "{x}"}
            false | {"data": {"url": "https://a.example"}}
            false | {"metadata.url": "https://a.example"}
            false | {"Meta": [{"key": "url", "value": "https://a.example"}]}
            false | {"source": "{'name': 'Wire'}"}
            """)
    void aRecordIsFlatUnlessAFieldMayBeNested(boolean flat, String json) throws IOException {
        assertThat(NestedFields.isFlat(JsonTrees.mapper().readTree(json))).isEqualTo(flat);
    }
}
