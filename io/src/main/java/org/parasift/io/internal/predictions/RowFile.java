package org.parasift.io.internal.predictions;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.field.WrittenText;
import org.parasift.io.internal.json.JsonStrings;
import org.parasift.io.internal.record.RowExcerpt;
import org.parasift.io.internal.spreadsheet.FormulaEscape;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.stream.CompressedOutput;
import org.parasift.io.internal.write.Csv;
import org.parasift.io.internal.write.OutputNames;

/** Writes rows with fixed columns to a file, in the format and compression that its name selects. The default is CSV. */
public final class RowFile {
    private static final List<OutputFormat> FORMATS =
            List.of(OutputFormat.CSV, OutputFormat.TSV, OutputFormat.JSONL, OutputFormat.JSON);

    /** A column, and how to get its cell from a row. */
    public record Column<R>(String name, Function<R, Cell> cell) {}

    /** A value, as a table and as JSON have it. */
    public record Cell(String text, String json) {
        /** No value. */
        public static final Cell MISSING = new Cell("", "null");

        /** Returns a string. */
        public static Cell of(String text) {
            return new Cell(text, JsonStrings.quote(text));
        }

        /** Returns an integer. */
        public static Cell of(long number) {
            return new Cell(Long.toString(number), Long.toString(number));
        }
    }

    private RowFile() {}

    /**
     * Replaces a file once all rows are written, creating its folder if necessary.
     *
     * @throws IllegalArgumentException if the name is that of a format that cannot be written
     */
    public static <R> void write(Path file, InputPermissions readers, List<Column<R>> columns, List<R> rows)
            throws IOException {
        if (OutputNames.isUnwritable(file, OutputNames.BINARY_TABLES)) {
            throw new IllegalArgumentException(file + ": cannot write this format; " + OutputNames.ADVICE);
        }
        OutputFormat format = OutputNames.format(file, FORMATS).orElse(OutputFormat.CSV);
        readers.createFolderAndRestrict(file);
        AtomicFile.write(file, bytes -> {
            Optional<CompressedOutput> compressed = CompressedOutput.of(file.toString(), bytes);
            OutputStream target = compressed.isPresent() ? compressed.get() : bytes;
            Writer out = new BufferedWriter(new OutputStreamWriter(target, UTF_8));
            switch (format) {
                case CSV, TEXT -> writeTable(out, columns, rows, Csv::line);
                case TSV -> writeTable(out, columns, rows, RowFile::tsvLine);
                case JSONL -> writeObjects(out, columns, rows, "");
                case JSON -> {
                    out.write("[\n");
                    writeObjects(out, columns, rows, ",");
                    out.write("]\n");
                }
            }
            out.flush();
            if (compressed.isPresent()) {
                compressed.get().endBlock();
            }
        });
    }

    private static <R> void writeTable(
            Writer out, List<Column<R>> columns, List<R> rows, Function<Object[], String> line) throws IOException {
        out.write(line.apply(columns.stream().map(Column::name).toArray()));
        for (R row : rows) {
            out.write(line.apply(columns.stream()
                    .map(column -> column.cell().apply(row).text())
                    .toArray()));
        }
    }

    private static String tsvLine(Object[] values) {
        return Stream.of(values)
                .map(value -> tsvCell(FormulaEscape.escape(value.toString())))
                .collect(Collectors.joining("\t", "", "\n"));
    }

    /** In a cell without quotes, a backslash and an n would be read as a line break. */
    private static String tsvCell(String value) {
        String cell = RowExcerpt.quote(value, '\t');
        return cell.equals(value) && WrittenText.hasEscapedLineBreak(cell) ? cell.replace("\\", "\\\\") : cell;
    }

    private static <R> void writeObjects(Writer out, List<Column<R>> columns, List<R> rows, String separator)
            throws IOException {
        for (int i = 0; i < rows.size(); i++) {
            R row = rows.get(i);
            out.write(columns.stream()
                    .map(column -> JsonStrings.quote(column.name()) + ": "
                            + column.cell().apply(row).json())
                    .collect(Collectors.joining(", ", "{", "}")));
            out.write(i + 1 < rows.size() ? separator + "\n" : "\n");
        }
    }
}
