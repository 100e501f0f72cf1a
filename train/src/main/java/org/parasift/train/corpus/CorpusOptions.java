package org.parasift.train.corpus;

import java.nio.charset.Charset;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Options for reading labelled data.
 *
 * @param columns the column or field names
 * @param encoding the charset, or empty for UTF-8 or that of a byte order mark
 * @param lenient whether to replace malformed bytes and skip malformed records
 * @param strict whether to reject rows without a text or label instead of skipping them
 * @param json whether the file is JSON, or empty to detect the format
 * @param naIsLabel whether {@code NA}, {@code NaN}, {@code null} and similar values are labels rather than missing
 * @param largest the maximum record size in bytes
 * @param markup extracts the text from HTML, and returns any other string unchanged
 */
public record CorpusOptions(
        CsvColumns columns,
        Optional<Charset> encoding,
        boolean lenient,
        boolean strict,
        Optional<Boolean> json,
        boolean naIsLabel,
        long largest,
        UnaryOperator<String> markup) {
    /** Returns the default options. If {@code lenient}, malformed bytes are replaced and malformed records skipped. */
    public static CorpusOptions of(CsvColumns columns, boolean lenient) {
        return new CorpusOptions(
                columns,
                Optional.empty(),
                lenient,
                false,
                Optional.empty(),
                false,
                Integer.MAX_VALUE,
                UnaryOperator.identity());
    }
}
