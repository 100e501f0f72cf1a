package org.parasift.train.internal.wording;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JavaWordingTest {
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            train with --drop-label spam.                        => call Training.dropLabels("spam").
            train with --drop-label ad and $1 and omit trainer.  => call Training.dropLabels("ad and $1") and omit trainer.
            which is spam (see --drop-label)                     => which is spam (see Training.dropLabels)
            train with --from-scratch.                           => call Training.fromScratch().
            see --text-column, or --anyway                       => see CsvColumns.withText, or Training.anyway()
            numbers: --text-column 2 --label-column 1            => numbers: CsvColumns.USUAL.withText("2").withLabel("1")
            skipped a blank text (--strict refuses such rows)    => skipped a blank text
            no label (--multi-label reads them, --strict refuses such rows) => no label (Training.ofMultiLabel reads them)
            a; see --encoding, or replace them with --lenient    => a; see CorpusOptions.withEncoding, or replace them with CorpusOptions.withLenient
            one text per row, which --article-column "" selects  => one text per row, which CsvColumns.withArticle("") selects
            a label looks like several; see --label-separator    => a label looks like several; see the separator of MultiLabelCorpus.read
            (possible decompression bomb; see --largest-ratio)   => (possible decompression bomb)
            Put them in one row, and see --label-separator.      => Put them in one row.
            label a test set with 'parasift label --blind'       => label a test set with 'parasift label --blind'
            (see --largest-record)                               => (see CorpusOptions.withLargestRecord)
            label '--anyway', read as 'see --anyway'             => label '--anyway', read as 'see --anyway'
            label 'it's --lenient too'; see --lenient            => label 'it's --lenient too'; see CorpusOptions.withLenient
            label 'the dogs' --lenient day'; see --lenient       => label 'the dogs' --lenient day'; see CorpusOptions.withLenient
            the model's rows; see --lenient, or 'a'              => the model's rows; see CorpusOptions.withLenient, or 'a'
            a--lenient --lenient2 --lenient.csv                  => a--lenient --lenient2 --lenient.csv
            labelled --anyway, --lenient (see --drop-label)      => labelled --anyway, --lenient (see Training.dropLabels)
            a label of the model: --anyway, b                    => a label of the model: --anyway, b
            train with --drop-label --anyway.                    => call Training.dropLabels("--anyway").
            (--text-column '--lenient' reads that)               => (CsvColumns.withText("--lenient") reads that)
            """)
    void optionsBecomeMethods(String message, String inJava) {
        assertThat(JavaWording.of(message)).isEqualTo(inJava);
    }
}
