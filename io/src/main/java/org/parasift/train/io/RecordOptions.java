package org.parasift.train.io;

import java.nio.charset.Charset;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * How the records of a file are read.
 *
 * @param name of the file, for messages
 * @param fields what is wanted of a record, and under which names; a text always is
 * @param encoding of the file, if the user says it
 * @param lenient whether malformed bytes are replaced and counted
 * @param largest most bytes that a record may have
 * @param markup gives the text of what is HTML, and the very same string if it is none
 * @param apart whether records stay texts of their own though they are paragraphs of articles; then a notice says so
 * @param columns whether a row of a table has all its columns, as a JSON object
 * @param firstLine the number of the first line of JSON; more than 1 for a part of a file
 */
public record RecordOptions(
        String name,
        FieldNames fields,
        Optional<Charset> encoding,
        boolean lenient,
        long largest,
        UnaryOperator<String> markup,
        boolean apart,
        boolean columns,
        long firstLine) {
    /** For whole files without HTML; paragraphs of articles belong together. */
    public RecordOptions(String name, FieldNames fields, Optional<Charset> encoding, boolean lenient, long largest) {
        this(name, fields, encoding, lenient, largest, UnaryOperator.identity(), false, false, 1);
    }

    /** Why a record is none that is larger than this. */
    public static String tooLarge(long largest) {
        return "a record of more than " + largest + " bytes (see --largest-record)";
    }
}
