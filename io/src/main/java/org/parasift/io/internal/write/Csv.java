package org.parasift.io.internal.write;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;
import org.parasift.io.internal.spreadsheet.FormulaEscape;

/** Writes RFC 4180 CSV with line feeds, quoting values where required and {@linkplain FormulaEscape escaping formulas}. */
public final class Csv {
    private static final CSVFormat FORMAT =
            CSVFormat.RFC4180.builder().setRecordSeparator('\n').get();
    private static final CSVFormat QUOTED =
            FORMAT.builder().setQuoteMode(QuoteMode.ALL).get();

    private Csv() {}

    /** Starts a file that people edit in Excel, which reads it as UTF-8 only after this mark. */
    public static void writeByteOrderMark(OutputStream out) throws IOException {
        out.write("\uFEFF".getBytes(StandardCharsets.UTF_8));
    }

    public static String line(Object... values) {
        StringBuilder line = new StringBuilder();
        try {
            for (int i = 0; i < values.length; i++) {
                String cell = FormulaEscape.escape(values[i].toString());
                (FormulaEscape.hidesFormula(cell) ? QUOTED : FORMAT).print(cell, line, i == 0);
            }
            FORMAT.println(line);
        } catch (IOException e) {
            throw new UncheckedIOException("a StringBuilder takes everything", e);
        }
        return line.toString();
    }
}
