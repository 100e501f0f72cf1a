package org.parasift.train.internal.eval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.InputException;
import org.parasift.train.eval.Scores;

class AgreementTest {
    /** Ten articles of five paragraphs; the labels of all paragraphs as letters: o, s, and O, S where the person is not sure. */
    private static Corpus corpus(String name, String labels) throws IOException {
        StringBuilder csv = new StringBuilder("article,paragraph,label,sure,text\n");
        for (int i = 0; i < labels.length(); i++) {
            char label = labels.charAt(i);
            csv.append("a" + i / 5 + "," + i % 5 + "," + (Character.toLowerCase(label) == 's' ? "spam" : "on-topic")
                    + "," + (Character.isUpperCase(label) ? "no" : "yes") + ",text " + i + "\n");
        }
        return CorpusReader.read(
                new ByteArrayInputStream(csv.toString().getBytes(StandardCharsets.UTF_8)),
                name,
                CorpusOptions.of(CsvColumns.USUAL));
    }

    @Test
    void kappaIsThatOfTheTextbook() throws IOException {
        // 20 and 15 equal, 5 and 10 not: 0.7 observed, 0.5 by chance.
        Corpus one = corpus("one.csv", "s".repeat(20) + "s".repeat(5) + "o".repeat(10) + "o".repeat(15));
        Corpus other = corpus("other.csv", "s".repeat(20) + "o".repeat(5) + "s".repeat(10) + "o".repeat(15));
        Agreement agreement = Agreement.of(one, other, 1);
        assertThat(agreement.all().value().orElseThrow()).isCloseTo(0.4, within(1e-12));
        assertThat(agreement.all().equal()).isEqualTo(35);
        assertThat(agreement.articles()).isEqualTo(10);
        assertThat(agreement.differing()).hasSize(15).first().satisfies(pair -> {
            assertThat(pair.first().article().id()).isEqualTo("a4");
            assertThat(pair.second().label()).isEqualTo("on-topic");
        });
        Scores.Interval interval = agreement.all().interval();
        assertThat(interval.low()).isBetween(-0.5, 0.2);
        assertThat(interval.high()).isBetween(0.6, 1.0);
        assertThat(Agreement.of(one, other, 1)).isEqualTo(agreement);
    }

    @Test
    void perfectAgreementHasAnInterval() throws IOException {
        String labels = "so".repeat(50);
        Agreement agreement = Agreement.of(corpus("one.csv", labels), corpus("other.csv", labels), 1);
        // The lower bound of 20 articles without a difference, at a chance agreement of 0.5.
        assertThat(agreement.all().interval().low()).isCloseTo(2 * Math.pow(0.025, 1.0 / 20) - 1, within(1e-9));
        assertThat(agreement.all().interval().high()).isEqualTo(1);
    }

    @Test
    void doubtIsCountedApart() throws IOException {
        Agreement agreement = Agreement.of(corpus("one.csv", "sssooOoooo"), corpus("other.csv", "sssooSoooo"), 1);
        assertThat(agreement.all().equal()).isEqualTo(9);
        assertThat(agreement.sure().paragraphs()).isEqualTo(9);
        assertThat(agreement.sure().value()).hasValue(1.0);
        assertThat(agreement.sure().interval().isKnown()).as("two articles").isFalse();
    }

    @Test
    void oneLabelAloneHasNoKappa() throws IOException {
        Agreement agreement = Agreement.of(corpus("one.csv", "ooooo"), corpus("other.csv", "ooooo"), 1);
        assertThat(agreement.all().value()).isEmpty();
        assertThat(agreement.all().equal()).isEqualTo(5);
    }

    @Test
    void otherTextsUnderTheSameNamesAreRefused() throws IOException {
        Corpus one = corpus("one.csv", "sssoo");
        Corpus longer = CorpusReader.read(
                new ByteArrayInputStream("article,paragraph,label,text\na0,0,spam,text 0\na0,1,spam,another\n"
                        .getBytes(StandardCharsets.UTF_8)),
                "longer.csv",
                CorpusOptions.of(CsvColumns.USUAL));
        assertThatThrownBy(() -> Agreement.of(one, longer, 1))
                .isInstanceOf(InputException.class)
                .hasMessage(
                        "longer.csv:3: paragraph 1 of article a0 differs (expected the text of one.csv:3, 'text 1')");
    }
}
