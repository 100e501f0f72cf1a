package org.parasift.io.internal.write;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;

/** Writes RFC 4180 CSV with line feeds, quoting values where required. */
public final class Csv {
    private static final CSVFormat FORMAT =
            CSVFormat.RFC4180.builder().setRecordSeparator('\n').get();

    private static final Pattern NUMBER = Pattern.compile("[-+][0-9]*+[.,]?+[0-9]++([eE][-+]?+[0-9]++)?+|[-+][0-9]++");

    private Csv() {}

    /** Prefixes {@code '} to a value that a spreadsheet would evaluate as a formula. */
    static String safe(String value) {
        return !value.isEmpty() && "=+-@\t\r\n＝＋－＠".indexOf(value.charAt(0)) >= 0 ? "'" + value : value;
    }

    /** Applies {@link #safe} unless the value is a number, such as a negative longitude. */
    static String safeUnlessNumber(String value) {
        return NUMBER.matcher(value).matches() ? value : safe(value);
    }

    /** Starts a file that people edit in Excel, which reads it as UTF-8 only after this mark. */
    public static void writeByteOrderMark(OutputStream out) throws IOException {
        out.write("\uFEFF".getBytes(StandardCharsets.UTF_8));
    }

    public static String line(Object... values) {
        StringBuilder line = new StringBuilder();
        try {
            FORMAT.printRecord(line, values);
        } catch (IOException e) {
            throw new UncheckedIOException("a StringBuilder takes everything", e);
        }
        return line.toString();
    }
}
