package org.parasift.io.internal.write;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.log.RemovedRecord;
import org.parasift.io.internal.record.TableRow;

/** Formats a selection of the input records without cleaning them. Not thread-safe. */
public final class OriginalRecords {
    private final OutputFormat format;
    private final @Nullable RegularTable table;

    /** Creates a writer that escapes spreadsheet formulas in tables if {@code csvSafe} is set. */
    public OriginalRecords(OutputFormat format, boolean csvSafe) {
        this.format = format;
        boolean tabs = format == OutputFormat.TSV;
        this.table = tabs || format == OutputFormat.CSV ? new RegularTable(tabs, List.of(), csvSafe) : null;
    }

    /** Returns the output format that is closest to an input format. */
    public static OutputFormat closestTo(Format input) {
        return switch (input) {
            case TEXT, LINES -> OutputFormat.TEXT;
            case CSV, XLSX -> OutputFormat.CSV;
            case TSV -> OutputFormat.TSV;
            default -> OutputFormat.JSONL;
        };
    }

    /** Returns a file that holds only one record. A text file keeps its charset, and {@code csvSafe} escapes formulas in a table. */
    public static byte[] file(InputDocument.Text text, OutputFormat format, boolean csvSafe) {
        return format == OutputFormat.TEXT
                ? RemovedRecord.source(text)
                : new OriginalRecords(format, csvSafe).next(text, true).getBytes(StandardCharsets.UTF_8);
    }

    /** Reserves table columns for the fields of a record that will be passed later. */
    public void expect(InputDocument document) {
        if (table != null) {
            table.expect(document);
        }
    }

    /** Returns the table header if this is the first record, and the record itself if it is selected. */
    public String next(InputDocument.Text text, boolean selected) {
        if (table != null) {
            return rows(table, text, selected);
        }
        if (!selected) {
            return "";
        }
        String plain = ExportHeadings.aboveOriginal(text) + text.article().text();
        return format != OutputFormat.TEXT ? JsonRecords.original(text) : plain.endsWith("\n") ? plain : plain + "\n";
    }

    /** Returns the header line of a table once a record has determined it, and otherwise an empty string. */
    public String headerLine() {
        return table == null ? "" : table.headerLine();
    }

    private static String rows(RegularTable table, InputDocument.Text text, boolean selected) {
        List<TableRow> rows = RegularTable.rows(text);
        String header = table.begin(text, rows);
        if (!selected) {
            return header;
        }

        return header
                + rows.stream()
                        .map(row -> table.line(row, null, List.of(), text))
                        .collect(Collectors.joining());
    }
}
