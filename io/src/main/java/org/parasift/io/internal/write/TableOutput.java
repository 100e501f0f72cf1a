package org.parasift.io.internal.write;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.Remainder;
import org.parasift.io.internal.record.RowExcerpt;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.spreadsheet.FormulaEscape;

/** Writes records as CSV or TSV: a copy of one such file with edits, or else a {@link RegularTable}. */
final class TableOutput implements RecordWriter {
    private final OutputTarget target;
    private final List<String> columns;
    private final boolean csvSafe;
    private final RegularTable table;
    private final RowOrder order = new RowOrder();

    /** The places of Parasift's columns in a copy; null until a row has been edited. */
    private volatile @Nullable Columns places;

    /** The lines of a copy up to its first row; null if the output is no copy. */
    private @Nullable String copiedHead;

    /**
     * The places of Parasift's columns under a header.
     *
     * @param earlier the index of each one that the input has from an earlier run, or -1
     * @param added the names of the others
     */
    private record Columns(List<String> header, List<Integer> earlier, List<String> added) {}

    /** Creates an output that appends the named columns, or overwrites them if the input has them. */
    TableOutput(OutputTarget target, List<String> columns, boolean csvSafe) {
        this.target = target;
        this.columns = List.copyOf(columns);
        this.csvSafe = csvSafe;
        this.table = new RegularTable(target.format() == OutputFormat.TSV, columns, csvSafe);
    }

    RegularTable table() {
        return table;
    }

    @Override
    public Supplier<String> prepare(InputDocument document, Edit edit) {
        Origin origin = document.origin();
        List<TableRow> rows = RegularTable.rows(document);
        if (rows.isEmpty()) {
            return () -> table.placeholder(document, edit.cells());
        }
        TableRow first = rows.getFirst();
        boolean copies = first.excerpt().isPresent() && copies(origin, first.header());
        List<Supplier<String>> lines = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            lines.add(prepare(document, rows.get(i), edit.textOf(origin, i), edit, copies));
        }
        return () -> {
            String head = table.begin(document, rows);
            if (copies && copiedHead == null) {
                copiedHead = before(first.excerpt().orElseThrow(), first.header());
            }
            return (copies ? "" : head)
                    + order.addAll(target.scope() == OutputTarget.Scope.ONE_RECORD ? Origin.NONE : origin, lines);
        };
    }

    /** A table without a header gets one for added columns, and a single column gets quotes for the new separators. */
    private boolean copies(Origin origin, TableRow.Header header) {
        return !csvSafe
                && header.separator() < 0x80 // any other is a byte of another charset
                && target.copiesTable(origin, header.separator())
                && (columns.isEmpty() || (!header.isAbsent() && header.names().size() > 1));
    }

    private Supplier<String> prepare(
            InputDocument document, TableRow row, @Nullable String text, Edit edit, boolean copies) {
        String before = copies ? before(row.excerpt().orElseThrow(), row.header()) : "";
        RowExcerpt excerpt = row.excerpt().orElse(null);
        boolean isUndecodable = document instanceof InputDocument.Failed && excerpt != null && !excerpt.isText();
        // Such a row has lost cells, so it is written only if a column marks it as failed.
        if (edit.omits() || (isUndecodable && columns.isEmpty())) {
            return () -> before;
        }
        if (!copies || excerpt == null || isUndecodable || !excerpt.hasRow()) {
            return () -> before + table.line(row, text, edit.cells(), document);
        }
        String line = before + edited(row, excerpt, text, edit.cells());
        return () -> line;
    }

    private String edited(TableRow row, RowExcerpt excerpt, @Nullable String text, List<String> results) {
        Map<Integer, String> replaced = new HashMap<>();
        if (text != null && !text.equals(row.text())) {
            replaced.put(row.header().text(), RegularTable.textCell(row, text));
        }
        List<String> added = new ArrayList<>();
        List<Integer> earlier = places(row.header()).earlier;
        for (int i = 0; i < columns.size(); i++) {
            String cell = FormulaEscape.escape(results.get(i));
            if (earlier.get(i) < 0) {
                added.add(cell);
            } else {
                replaced.put(earlier.get(i), cell);
            }
        }
        return excerpt.with(replaced, row.header().names().size(), added);
    }

    private Columns places(TableRow.Header header) {
        Columns known = places;
        if (known == null || !known.header.equals(header.names())) {
            List<String> keys = header.keys();
            known = new Columns(
                    header.names(),
                    columns.stream().map(keys::indexOf).toList(),
                    columns.stream().filter(name -> !keys.contains(name)).toList());
            places = known;
        }
        return known;
    }

    /** Returns the lines before a row, with the columns that the input lacks. */
    private String before(RowExcerpt excerpt, TableRow.Header header) {
        String lines = excerpt.before(places(header).added);
        // Only the mark of UTF-8 stays.
        return lines.startsWith("\uFEFF") && header.byteOrderMark().isEmpty() ? lines.substring(1) : lines;
    }

    @Override
    public boolean remembers(InputDocument document, boolean mayOmit) {
        return order.wouldWait(document.origin());
    }

    /** Returns the lines up to the first row, or an empty string if there is no row so far. */
    String head() {
        return copiedHead != null ? copiedHead : table.headerLine();
    }

    @Override
    public String end(Optional<TableRow.Header> header, Remainder rest) {
        if (header.isPresent()
                && rest.tableLines().isPresent()
                && (copiedHead != null || (table.isEmpty() && copies(rest.origin(), header.get())))) {
            return order.flush() + before(rest.tableLines().get(), header.get());
        }
        return header.or(table::headerOfPlaceholders)
                        .map(names -> table.begin(names, rest.origin().format() == Format.TSV))
                        .orElse("")
                + order.flush();
    }
}
