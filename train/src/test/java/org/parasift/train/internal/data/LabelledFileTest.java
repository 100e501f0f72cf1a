package org.parasift.train.internal.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;

class LabelledFileTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            text,label        | TEXT,LABEL      | text     | label | 0
            sentence,label    | TEXT,LABEL      | sentence | label | 1
            title,label,story | TEXT,LABEL,sROW | title    | label | 1
            quote,frame       | TEXT,LABEL      | quote    | frame | 1
            text,quote,frame  | ROW,TEXT,LABEL  | quote    | frame | 1
            """)
    void theColumnsThatFitAreRead(String header, String row, String text, String label, int notes) throws IOException {
        LabelledFile<Corpus> file = LabelledFile.read(List.of(write(header, row)));
        assertThat(file.columns()).isEqualTo(CsvColumns.USUAL.withText(text).withLabel(label));
        assertThat(file.corpus().examples().get(0).text()).isEqualTo("Talks resume on day 0");
        assertThat(file.corpus().labels()).containsExactly("a", "b");
        assertThat(file.notes()).hasSize(notes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            text,first,second | TEXT,LABEL,LABEL | no column 'label' (expected the text in 'text' and the label in 'first' or 'second')
            body,title,label  | ,TEXT,LABEL      | column 'body' is empty (expected the text in 'title' and the label in 'label')
            text,label        | ,LABEL           | column 'text' is empty (expected the text in a column of words and the label in 'label')
            text,label,topic  | TEXT,,LABEL      | column 'label' is empty (expected the text in 'text' and the label in 'topic')
            """)
    void otherwiseTheErrorNamesTheCandidates(String header, String row, String message) throws IOException {
        Path file = write(header, row);
        assertThatThrownBy(() -> LabelledFile.read(List.of(file)))
                .isInstanceOf(InputException.class)
                .hasMessage(file + ": " + message);
    }

    @Test
    void multiLabelDataKnowsItsColumns() throws IOException {
        LabelledFile<MultiLabelCorpus> file =
                LabelledFile.readMultiLabel(List.of(write("story,quote,label", "ROW,TEXT,LABEL;c")));
        assertThat(file.corpus().labels(0)).containsExactly("a", "c");
        assertThat(file.corpus().columns()).isEqualTo(file.columns()).isEqualTo(CsvColumns.USUAL.withText("quote"));
    }

    private Path write(String header, String row) throws IOException {
        StringBuilder table = new StringBuilder(header + "\n");
        for (int i = 0; i < 20; i++) {
            table.append(row.replace("TEXT", "Talks resume on day ROW")
                            .replace("LABEL", i % 2 == 0 ? "a" : "b")
                            .replace("ROW", Integer.toString(i)))
                    .append('\n');
        }
        return Files.writeString(root.resolve("data.csv"), table);
    }
}
