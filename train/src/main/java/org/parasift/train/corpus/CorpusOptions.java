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
 * @param isJson whether the file is JSON, or empty to detect the format
 * @param naIsLabel whether {@code NA}, {@code NaN}, {@code null} and similar values are labels rather than missing
 * @param largestRecord the maximum record size in bytes
 * @param textConverter converts each text as it is read; see {@link #withTextConverter}
 */
public record CorpusOptions(
        CsvColumns columns,
        Optional<Charset> encoding,
        boolean lenient,
        boolean strict,
        Optional<Boolean> isJson,
        boolean naIsLabel,
        long largestRecord,
        UnaryOperator<String> textConverter) {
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
        return new CorpusOptions(
                columns, Optional.of(charset), lenient, strict, isJson, naIsLabel, largestRecord, textConverter);
    }

    /**
     * Sets how malformed input is handled.
     *
     * @param isLenient whether to replace malformed bytes and skip malformed records
     * @return a copy
     */
    public CorpusOptions withLenient(boolean isLenient) {
        return new CorpusOptions(columns, encoding, isLenient, strict, isJson, naIsLabel, largestRecord, textConverter);
    }

    /**
     * Sets how rows without a text or label are handled.
     *
     * @param isStrict whether to reject them instead of skipping them
     * @return a copy
     */
    public CorpusOptions withStrict(boolean isStrict) {
        return new CorpusOptions(columns, encoding, lenient, isStrict, isJson, naIsLabel, largestRecord, textConverter);
    }

    /**
     * Sets how values such as {@code NA} and {@code null} are read.
     *
     * @param isLabel whether they are labels rather than missing
     * @return a copy
     */
    public CorpusOptions withNaAsLabel(boolean isLabel) {
        return new CorpusOptions(columns, encoding, lenient, strict, isJson, isLabel, largestRecord, textConverter);
    }

    /**
     * Sets the format, instead of detecting it.
     *
     * @param json whether the data is JSON or JSON Lines rather than a table
     * @return a copy
     */
    public CorpusOptions withJson(boolean json) {
        return new CorpusOptions(
                columns, encoding, lenient, strict, Optional.of(json), naIsLabel, largestRecord, textConverter);
    }

    /**
     * Sets the size above which a record is malformed.
     *
     * @param bytes the maximum size of a record
     * @return a copy
     */
    public CorpusOptions withLargestRecord(long bytes) {
        return new CorpusOptions(columns, encoding, lenient, strict, isJson, naIsLabel, bytes, textConverter);
    }

    /**
     * Sets how HTML becomes text. A text of a table or JSON file that the converter changes is reported as converted HTML.
     *
     * @param converter returns the text of HTML, and any other string unchanged
     * @return a copy
     */
    public CorpusOptions withTextConverter(UnaryOperator<String> converter) {
        return new CorpusOptions(columns, encoding, lenient, strict, isJson, naIsLabel, largestRecord, converter);
    }
}
