package org.parasift.train.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegionsTest {
    @ParameterizedTest
    @CsvSource({
        "NA EU APAC NA, NA EU APAC NA",
        "Europe NA Asia Other, Europe NA Asia Other",
        "ZA BW NA NULL, ZA BW NA",
        "YES NA NO, YES NO",
        "POS NA NEG, POS NEG",
        "sport NA business, sport business"
    })
    void naIsALabelAmongPlaces(String written, String read) throws IOException {
        String table = Stream.of(written.split(" "))
                .map(label -> label + ",Some words\n")
                .collect(Collectors.joining("", "label,text\n", ""));

        Corpus corpus = CorpusReader.read(
                new ByteArrayInputStream(table.getBytes(UTF_8)), "t.csv", CorpusOptions.of(CsvColumns.USUAL));

        assertThat(corpus.counted()).map(Example::label).containsExactly(read.split(" "));
    }
}
