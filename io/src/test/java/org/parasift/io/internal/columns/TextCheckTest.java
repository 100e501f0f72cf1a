package org.parasift.io.internal.columns;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;

/** A column that was chosen by its name alone causes a warning if it holds no texts. */
class TextCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a.csv   | story,headline | ROW,Talks resume today       | 5 | column 'story' holds numbers, which are read as texts
            a.csv   | text,headline  | doc_ROW,Talks resume today   | 5 | column 'text' holds ids, which are read as texts
            a.csv   | text,headline  | ,Talks resume today          | 5 | column 'text' is empty
            a.jsonl | ``             | {"text": "ROW"}              | 5 | the text field holds numbers, which are read as texts
            a.csv   | story,headline | ROW,Talks resume today       | 4 | ``
            a.csv   | text,n         | Talks resume today,ROW       | 5 | ``
            a.csv   | text,n         | Talks,ROW                    | 5 | ``
            """)
    void documentsWarnAboutAColumnWithoutTexts(String name, String header, String row, int rows, String warning)
            throws IOException {
        StringBuilder file = new StringBuilder(header.isEmpty() ? "" : header + "\n");
        for (int i = 1; i <= rows; i++) {
            file.append(row.replace("ROW", Integer.toString(i))).append('\n');
        }
        try (InputDocuments documents = InputDocuments.of(
                List.of(name),
                "",
                ReadSettings.DEFAULT.withEmptyRows(true),
                any -> new ByteArrayInputStream(file.toString().getBytes(UTF_8)))) {
            documents.selectingColumns(ColumnSelector.BY_NAME);
            assertThat(documents).toIterable().hasSize(rows).hasOnlyElementsOfType(InputDocument.Text.class);
            assertThat(documents.notices().lines())
                    .filteredOn(line -> line.contains(" holds ") || line.contains(" is empty"))
                    .isEqualTo(warning.isEmpty() ? List.of() : List.of(name + ": " + warning + " (see --text-column)"));
        }
    }
}
