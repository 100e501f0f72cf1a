package org.parasift.io.internal.write;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.commons.csv.CSVFormat;

/** Writes RFC 4180 CSV with line feeds, quoting values where required. */
public final class Csv {
    private static final CSVFormat FORMAT =
            CSVFormat.RFC4180.builder().setRecordSeparator('\n').get();

    private Csv() {}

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
