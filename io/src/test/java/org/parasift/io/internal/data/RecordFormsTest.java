package org.parasift.io.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.objects.JsonReader;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.table.TableReader;

/** Forms of tables and JSON that programs write of their own accord. */
class RecordFormsTest {
    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            quoteCharacter = '^',
            value = {
                // R's write.table
                "\"id\"␉\"text\"␊\"1\"␉1␉\"\\\"We go,\\\" he said.\" => \"We go,\" he said.",
                // a line break within a cell of a spreadsheet's header
                "id,\"Published␊(UTC)\",text␊1,Monday,one␊2,Monday,two => one | two",
                "Nr.;Inhalt␊1;one => one",
                "id;Texto␊1;one => one",
                "id,text,,␊1,one␊2,two,,␊3,three,x, => one | two | three",
                // two tables in one file, and tables as people draw them
                "id,text␊1,one␊id,text␊2,two => one | two",
                "| id | text |␊|---|---|␊| 1 | one | => one",
                "```csv␊id,text␊1,one␊``` => one",
                // paragraphs in a list, as Python and JSON write it
                "id,text␊1,\"['one', \"\"it's two\"\"]\" => one␊it's two",
                "id␉text␊1␉[\"one\", \"two\"] => one␊two",
                "id,text␊1,[one] => [one]",
                // line ends of databases
                "id␉text␊1␉One\\nTwo\\n\\nC:\\\\new => One␊Two␊␊C:\\new",
                "id␉text␊1␉In C:\\new => In C:\\new",
            })
    void tables(String table, String texts) throws IOException {
        assertThat(texts(new TableReader(in(table), options()))).isEqualTo(texts);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            quoteCharacter = '^',
            value = {
                "{\"text\": [\"one\", \"two\"], \"n\": 1} => one␊two",
                "{\"url\": \"x\", \"paragraphs\": [\"one\", \"two\"]} => one␊two",
                "\u001E{\"text\": \"one\"}␊\u001E{\"text\": \"two\"} => one | two",
                "{\"text\": \"one\"},␊{\"text\": \"two\"} => one | two",
                "// May␊```json␊{\"text\": \"one\"}␊# June␊{\"text\": \"two\"}␊``` => one | two",
                "{\"title\": {\"rendered\": \"x\"}, \"content\": {\"rendered\": \"one\"}} => one",
                // one text in parts, and several texts
                "{\"paragraphs\": [{\"text\": \"one\"}, {\"text\": \"two\"}]} => one␊two",
                "{\"blocks\": [{\"type\": \"p\", \"data\": {\"text\": \"one\"}}, {\"type\": \"img\"}]} => one",
                "{\"content\": [{\"type\": \"text\", \"text\": \"on\"}, {\"type\": \"text\", \"text\": \"e\"}]} => one",
                "{\"body\": {\"sections\": [{\"headline\": [\"one\"], \"paragraphs\": [\"two\"]}]}} => one␊two",
                "{\"content\": [{\"title\": \"x\", \"body\": \"one\"}, {\"title\": \"y\", \"body\": \"two\"}]} => one | two",
                "{\"articles\": [{\"text\": \"one\"}, {\"text\": \"two\"}]} => one | two",
                // what pandas writes: orient=columns, split, index; and a dictionary of lists
                "{\"id\": {\"0\": 7, \"1\": 8}, \"text\": {\"0\": \"one\", \"1\": \"two\"}} => one | two",
                "{\"columns\": [\"id\", \"text\"], \"index\": [0, 1], \"data\": [[7, \"one\"], [8, \"two\"]]} => one | two",
                "{\"0\": {\"text\": \"one\"}, \"1\": {\"text\": \"two\"}} => one | two",
                "{\"text\": [\"one\", \"two\"], \"id\": [7, 8]} => one | two",
            })
    void json(String json, String texts) throws IOException {
        assertThat(texts(new JsonReader(in(json), options(), ""))).isEqualTo(texts);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"a\": {\"text\": \"one\"}, \"b\": {\"text\": \"two\"}}",
                "{\"text\": \"one\", \"metadata\": {\"id\": \"a\"}}␊{\"text\": \"two\", \"metadata\": {\"id\": \"b\"}}",
            })
    void everyRecordHasItsId(String json) throws IOException {
        JsonReader reader = new JsonReader(in(json), options(), "");
        assertThat(Objects.requireNonNull(reader.next()).text(Field.ID)).isEqualTo("a");
        assertThat(Objects.requireNonNull(reader.next()).text(Field.ID)).isEqualTo("b");
        assertThat(reader.next()).isNull();
    }

    private static ByteArrayInputStream in(String data) {
        return new ByteArrayInputStream(
                data.replace('␊', '\n').replace('␉', '\t').getBytes(StandardCharsets.UTF_8));
    }

    private static RecordOptions options() {
        return new RecordOptions(
                "x", new FieldNames(Map.of(Field.TEXT, "text", Field.ID, "id")), Optional.empty(), false, 1 << 20);
    }

    private static String texts(DataReader reader) throws IOException {
        List<String> texts = new ArrayList<>();
        for (DataRecord record = reader.next(); record != null; record = reader.next()) {
            assertThat(record.problem()).isEmpty();
            texts.add(record.text(Field.TEXT).strip().replace('\n', '␊'));
        }
        return String.join(" | ", texts);
    }
}
