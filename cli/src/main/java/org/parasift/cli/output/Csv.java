package org.parasift.cli.output;

/**
 * Formats CSV rows.
 *
 * @deprecated Use {@link org.apache.commons.csv.CSVFormat}.
 */
@Deprecated(since = "0.2.0")
public final class Csv {
    private Csv() {}

    public static String line(Object... values) {
        return org.parasift.io.internal.write.Csv.line(values);
    }
}
