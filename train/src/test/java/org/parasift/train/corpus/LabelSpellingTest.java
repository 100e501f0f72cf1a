package org.parasift.train.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.train.corpus.CorpusReaderTest.corpus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.train.internal.wording.ReadLog;

/** What counts as one label however it is written, and what is none. */
class LabelSpellingTest {
    @TempDir
    Path folder;

    @Test
    void spellingsOfALabelAreOne() throws IOException {
        Corpus corpus = corpus(
                folder, "label,text\nOn topic,one\non_topic ,two\nSPAM,three\nB-,four\nB,five\nb,six\nB,seven\n");
        assertThat(corpus.examples())
                .extracting(Example::label)
                .containsExactly("on-topic", "on-topic", "spam", "B-", "B", "B", "B");
        assertThat(ReadLog.of(corpus.warnings()).problems())
                .map(String::valueOf)
                .hasSize(4)
                .anyMatch(line -> line.endsWith("label 'SPAM', read as 'spam'"));
        assertThat(corpus.spelledLike(List.of("On-Topic", "SPAM")).labels())
                .containsExactly("B", "B-", "On-Topic", "SPAM");
    }

    @Test
    void wholeNumbersAreOneLabelHoweverTheyAreWritten() throws IOException {
        Corpus corpus = corpus(folder, "label,text\n0,one\n1.0,two\n1,three\n1,four\n-1,five\n1.5,six\n");
        assertThat(corpus.labels()).containsExactly("-1", "0", "1", "1.5");
        assertThat(corpus.spelledLike(List.of("0.0", "1.0")).labels()).containsExactly("-1", "0.0", "1.0", "1.5");
    }

    @Test
    void dashesAndMarksThatNobodySeesMakeNoOtherLabel() throws IOException {
        Corpus corpus =
                corpus(folder, "label,text\non\u2013topic,one\nspam\u200B,two\nSpam\u00A0,three\non\u00A0topic,four\n");
        assertThat(corpus.labels()).containsExactly("on-topic", "spam");
    }

    @Test
    void spellingsOfAKindAreOne() throws IOException {
        Corpus corpus = corpus(
                folder, "label,kind,text\na,body,one\nb,Body,two\nb,body,three\na,caf\u00E9,four\na,cafe\u0301,five\n");
        assertThat(corpus.examples().stream().map(Example::kind).distinct()).hasSize(2);
    }

    @Test
    void whatStatisticsProgramsWriteForNothingIsNoLabel() throws IOException {
        Corpus corpus = corpus(folder, "label,text\na,one\nNA,two\nb,three\nNaN,four\n");
        assertThat(corpus.labels()).containsExactly("a", "b");
        assertThat(ReadLog.of(corpus.warnings()).problems())
                .map(String::valueOf)
                .hasSize(1)
                .allMatch(line -> line.contains(":3, ") && line.contains("--na-is-label"));
    }

    @Test
    void naIsALabelWhereTheUserSaysSo() throws IOException {
        Path file = Files.writeString(folder.resolve("data.csv"), "label,text\na,one\nNA,two\n,three\nnull,four\n");
        CorpusOptions options = new CorpusOptions(
                CsvColumns.USUAL, Optional.empty(), false, false, Optional.empty(), true, 1000, text -> text);
        assertThat(CorpusReader.read(file, options).labels()).containsExactly("NA", "a", "null");
    }

    @ParameterizedTest
    @CsvSource({
        "trade, '\"trade\"', 1, true",
        "trade, Trade;, 2, true",
        "trade, trades, 1, true",
        "economy, economies, 1, true",
        "trade, trdae, 1, true",
        "trade, trades, 5, false",
        "trade, travel, 1, false",
        "Iran, Iraq, 1, false",
        "C, C++, 1, false",
        "grade 1, grade 2, 1, false",
    })
    void aRareLabelThatResemblesAFrequentOneIsReported(String frequent, String rare, int rows, boolean reported)
            throws IOException {
        StringBuilder csv = new StringBuilder("label,text\n");
        for (int i = 0; i < 20 + rows; i++) {
            String label = i < 20 ? frequent : rare;
            csv.append('"')
                    .append(label.replace("\"", "\"\""))
                    .append("\",text ")
                    .append(i)
                    .append('\n');
        }
        Corpus corpus = corpus(folder, csv.toString());
        assertThat(corpus.labels()).containsExactlyInAnyOrder(frequent, rare);
        assertThat(ReadLog.of(corpus.warnings()).problems())
                .map(String::valueOf)
                .hasSize(reported ? 1 : 0)
                .allSatisfy(line -> assertThat(line).contains(":22", "'" + rare + "' resembles '" + frequent + "'"));
    }
}
