package org.parasift.train.corpus;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.io.internal.stream.IoMessages;

/** The readers advise a program of Java's methods, and the advice works. */
class JavaMessagesTest {
    private static final CorpusOptions DEFAULTS = CorpusOptions.of(CsvColumns.USUAL);

    @TempDir
    Path folder;

    @Test
    void anExceptionHasBothWordings() throws IOException {
        Path file = write("text,label,sure\nA late goal,sport,perhaps\n");
        InputException failure = catchThrowableOfType(InputException.class, () -> CorpusReader.read(file, DEFAULTS));
        assertThat(failure).hasMessageEndingWith("see CsvColumns.withSure)");
        assertThat(IoMessages.problemOf(failure).toString()).endsWith("see --sure-column)");
        assertThat(CorpusReader.readCsv(file, CsvColumns.USUAL.withSure("")).counted())
                .hasSize(1);
    }

    @Test
    void aFileNameIsNotReworded() {
        assertThat(new InputException("a--lenient.csv", 2, "x", "y")).hasMessage("a--lenient.csv:2: x (expected y)");
    }

    @Test
    void aWarningKeepsTheFileName() throws IOException {
        Path file = Files.writeString(folder.resolve("a --lenient b.csv"), "text,label\nA goal,sport\nShares,\n");
        assertThat(CorpusReader.read(file, DEFAULTS).warnings())
                .singleElement()
                .asString()
                .startsWith(file + ":3: ")
                .doesNotContain("--strict");
    }

    @Test
    void aLargeRecordSuggestsTheMethodThatSetsTheLimit() throws IOException {
        Path file = write("text,label\n" + "word ".repeat(100) + ",sport\n");
        assertThatThrownBy(() -> CorpusReader.read(file, DEFAULTS.withLargestRecord(100)))
                .hasMessageContaining("see CorpusOptions.withLargestRecord");
        assertThat(CorpusReader.read(file, DEFAULTS.withLargestRecord(1000)).counted())
                .hasSize(1);
    }

    @Test
    void malformedBytesSuggestACharset() throws IOException {
        Path file = write("text,label\nA café opens,business\n");
        assertThatThrownBy(() -> CorpusReader.read(file, DEFAULTS))
                .hasMessageContaining("CorpusOptions.withEncoding")
                .hasMessageNotContaining(" --");
        assertThat(CorpusReader.read(file, DEFAULTS.withEncoding(ISO_8859_1)).counted())
                .map(Example::text)
                .containsExactly("A café opens");
    }

    @Test
    void warningsNameMethods() throws IOException {
        Path file = write("text,label\nA late goal,sport\nShares fell,NA\n");
        assertThat(CorpusReader.read(file, DEFAULTS).warnings())
                .containsExactly(file
                        + ":3: no label, skipped (CorpusOptions.withNaAsLabel treats values such as NA as labels)");
        assertThat(CorpusReader.read(file, DEFAULTS.withNaAsLabel(true)).labels())
                .containsExactly("NA", "sport");
        assertThatThrownBy(() -> CorpusReader.read(file, DEFAULTS.withStrict(true)))
                .isInstanceOf(InputException.class);
    }

    @Test
    void paragraphsCanBeReadAsTextsWithSeveralLabels() throws IOException {
        Path file = write("article,paragraph,text,label\na,0,Wheat exports rose,grain;trade\na,1,Rain is due,\n");
        assertThat(MultiLabelCorpus.read(file)).hasToString(file + ": 2 texts (grain 1, trade 1)");
        MultiLabelCorpus texts = MultiLabelCorpus.read(file, CorpusOptions.of(CsvColumns.USUAL.withArticle("")), ";");
        assertThat(texts).hasToString(file + ": 2 texts (grain 1, trade 1)");
        assertThat(texts.texts().warnings())
                .containsExactly(file + ":3: no label, read as a text to which none applies");
    }

    private Path write(String table) throws IOException {
        return Files.writeString(folder.resolve("data.csv"), table, ISO_8859_1);
    }
}
