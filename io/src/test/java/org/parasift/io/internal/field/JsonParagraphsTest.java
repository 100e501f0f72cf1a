package org.parasift.io.internal.field;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.io.internal.objects.JsonReader;
import org.parasift.io.internal.record.DataRecord;

/** Texts that content systems, editors and messengers store in parts. */
class JsonParagraphsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        Arc | A b / C d / Ann / E / F | {'content_elements': [{'type': 'text', 'content': 'A b'}, {'type': 'image', 'url': 'u', 'caption': 'A ship is seen at sea.'}, {'type': 'quote', 'content_elements': [{'type': 'text', 'content': 'C d'}], 'citation': {'type': 'text', 'content': 'Ann'}}, {'type': 'list', 'items': [{'type': 'text', 'content': 'E'}, {'type': 'text', 'content': 'F'}]}]}
        Portable Text | To Chad. / B. | {'body': [{'_type': 'block', 'markDefs': [{'href': 'u'}], 'children': [{'_type': 'span', 'text': 'To '}, {'_type': 'span', 'text': 'Chad'}, {'_type': 'span', 'text': '.'}]}, {'_type': 'block', 'children': [{'_type': 'span', 'text': 'B.'}]}]}
        Telegram | In Chad. More & t.me/a | {'messages': [{'type': 'message', 'text': ['In ', {'type': 'bold', 'text': 'Chad'}, '. More']}, {'text': [{'type': 'link', 'text': 't.me/a'}, '']}]}
        Telegram's copy | A. | {'text': 'A.', 'text_entities': [{'type': 'plain', 'text': 'The envoys of both countries met on Monday to discuss the terms of a lasting ceasefire.'}]}
        ProseMirror | To Chad / b / C. | {'text': {'type': 'doc', 'content': [{'type': 'paragraph', 'content': [{'type': 'text', 'text': 'To '}, {'type': 'text', 'text': 'Chad'}, {'type': 'hardBreak'}, {'type': 'text', 'text': 'b'}]}, {'type': 'paragraph', 'content': [{'type': 'text', 'text': 'C.'}]}]}}
        Slate | A. To Chad. | {'content': [{'type': 'paragraph', 'children': [{'text': 'A. '}, {'text': 'To '}, {'type': 'link', 'url': 'u', 'children': [{'text': 'Chad'}]}, {'text': '.'}]}]}
        Lexical | To Chad / B | {'body': {'root': {'children': [{'type': 'paragraph', 'children': [{'type': 'text', 'text': 'To '}, {'type': 'text', 'text': 'Chad'}]}, {'type': 'quote', 'children': [{'type': 'text', 'text': 'B'}]}]}}}
        Notion | To Chad | {'blocks': [{'type': 'callout', 'callout': {'rich_text': [{'type': 'text', 'text': {'content': 'To '}, 'plain_text': 'To '}, {'type': 'text', 'text': {'content': 'Chad'}}]}}]}
        Quill | To Chad | {'body': {'ops': [{'insert': 'To '}, {'insert': 'Chad'}]}}
        text blocks | Head / One. / Two. | {'body': [{'type': 'text', 'text': 'Head'}, {'type': 'text', 'text': 'One.'}, {'type': 'text', 'text': 'Two.'}]}
        unknown block | A. / We will not leave. | {'body': [{'type': 'paragraph', 'text': 'A.'}, {'type': 'pull', 'style': 'wide', 'statement': 'We will not leave.'}]}
        unknown array | A. / B. | {'id': 1, 'parts': [{'type': 'paragraph', 'text': 'A.'}, {'type': 'paragraph', 'text': 'B.'}]}
        Parquet's nulls | A. / B. | {'body': [{'text': 'A.', 'url': null}, {'text': null, 'url': 'u'}, {'text': 'B.', 'url': null}]}
        typed articles | A. & B. | {'content': [{'type': 'text', 'title': 'T', 'body': 'A.'}, {'type': 'text', 'title': 'T', 'body': 'B.'}]}
        typed messages | A. & B. | {'messages': [{'type': 'text', 'text': 'A.'}, {'type': 'text', 'text': 'B.'}]}
        Python's repr | None. / B. | {'text': '[{`type`: `p`, `text`: `None.`, `url`: None}, {`type`: `p`, `text`: `B.`}]'}
        serialized object | A. | {'text': '{`text`: `A.`, `lang`: `en`}'}
        not a list | [`A`] and [`B`] | {'text': '[`A`] and [`B`]'}
        """)
    void partsAreJoined(String system, String expected, String json) throws IOException {
        byte[] bytes = json.replace('\'', '"').replace('`', '\'').getBytes(StandardCharsets.UTF_8);
        RecordOptions options =
                new RecordOptions(system, new FieldNames(Map.of(Field.TEXT, "text")), Optional.empty(), false, 1 << 20);
        try (JsonReader reader = new JsonReader(new ByteArrayInputStream(bytes), options, "")) {
            List<String> texts = new ArrayList<>();
            for (DataRecord record = reader.next(); record != null; record = reader.next()) {
                texts.add(record.problem().map(String::valueOf).orElse("")
                        + record.text(Field.TEXT).replace("\n", " / "));
            }
            assertThat(String.join(" & ", texts)).isEqualTo(expected.replace('`', '\''));
            assertThat(reader.notices().skipped()).isEmpty();
        }
    }
}
