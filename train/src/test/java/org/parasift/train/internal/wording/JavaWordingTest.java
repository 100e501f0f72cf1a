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
            """)
    void optionsBecomeMethods(String message, String inJava) {
        assertThat(JavaWording.of(message)).isEqualTo(inJava);
    }
}
