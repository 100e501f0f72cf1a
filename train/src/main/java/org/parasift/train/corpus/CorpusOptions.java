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
    /**
     * Returns the default options: the format is detected, the charset is UTF-8, malformed input is an error, rows
     * without a text or label are skipped, and HTML is not converted.
     *
     * @param columns the names of the columns
     * @return the options
     */
    public static CorpusOptions of(CsvColumns columns) {
        return new CorpusOptions(
                columns,
                Optional.empty(),
                false,
                false,
                Optional.empty(),
                false,
                Integer.MAX_VALUE,
                UnaryOperator.identity());
    }

    /**
     * Sets the charset.
     *
     * @param charset the charset of files without a byte order mark
     * @return a copy
     */
    public CorpusOptions withEncoding(Charset charset) {
        return new CorpusOptions(columns, Optional.of(charset), lenient, strict, json, naIsLabel, largest, markup);
    }

    /**
     * Sets how malformed input is handled.
     *
     * @param isLenient whether to replace malformed bytes and skip malformed records
     * @return a copy
     */
    public CorpusOptions withLenient(boolean isLenient) {
        return new CorpusOptions(columns, encoding, isLenient, strict, json, naIsLabel, largest, markup);
    }

    /**
     * Sets how rows without a text or label are handled.
     *
     * @param isStrict whether to reject them instead of skipping them
     * @return a copy
     */
    public CorpusOptions withStrict(boolean isStrict) {
        return new CorpusOptions(columns, encoding, lenient, isStrict, json, naIsLabel, largest, markup);
    }

    /**
     * Sets how values such as {@code NA} and {@code null} are read.
     *
     * @param isLabel whether they are labels rather than missing
     * @return a copy
     */
    public CorpusOptions withNaAsLabel(boolean isLabel) {
        return new CorpusOptions(columns, encoding, lenient, strict, json, isLabel, largest, markup);
    }
}
