package org.parasift.io.internal.table;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.DelimitedRow;
import org.parasift.io.internal.record.RowExcerpt;
import org.parasift.io.internal.record.RowSampler;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.spreadsheet.FormulaEscape;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.Charsets;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Reads the rows of a delimited table. A row that is too large, has the wrong number of values or is not text becomes a failed
 * record. Broken quotes end the file, because the start of the next row is unknown.
 */
public final class TableReader extends DataReader {
    /** A row is compared with the header only if it has at most this many bytes per column and per char of the names. */
    private static final int BYTES_PER_CHAR = 4;

    private static final int QUOTES_AND_SEPARATOR = 4;

    private static final Pattern TSV_NAME = Pattern.compile("(?i)\\.(?:tsv|tab)(\\.\\w+)?$");

    private final TableHeader header;
    private @Nullable RowParser parser;
    private final int longestHeader;
    private final TableColumns columns;
    private long line;
    private long number;
    private final int named;
    private int width;
    private int shift;

    /** The bytes since the last record as ISO 8859-1, and where the headers among them end. */
    private final StringBuilder skipped = new StringBuilder();

    private final List<Integer> headerEnds = new ArrayList<>();

    private TableRow.Header layout;
    private final RowSampler sampler;

    /** The blank lines of a single-column table that become records if another row follows them. */
    private long blankLines;

    /** The row that follows those lines. */
    private @Nullable DelimitedRow waiting;

    /** Reads decompressed bytes up to the header. Throws {@link MalformedDataException} if it names no text column. */
    public TableReader(InputStream in, RecordOptions options) throws IOException {
        this(in, options, () -> false);
    }

    /** Opens a stream that is {@linkplain #interactive interactive} from its first row, which may not be a header. */
    public TableReader(InputStream in, RecordOptions options, BooleanSupplier isStalled) throws IOException {
        this(new ByteWindow(in, options.encoding()), options, isStalled);
    }

    public TableReader(ByteWindow window, RecordOptions options, BooleanSupplier isStalled) throws IOException {
        super(window, options);
        this.stalled = isStalled;
        this.header = TableHeader.find(window, options, decoder, isStalled);
        this.line = header.line();
        this.width = header.names().size();
        this.named = header.firstRow().isPresent() ? width : named(header.names());
        skipped.append(window.input().isMarked() ? "\u00EF\u00BB\u00BF" : "");
        skip(window.raw(0, window.start()), header.firstRow().isEmpty());

        int length = header.names().stream().mapToInt(String::length).sum();
        this.longestHeader = BYTES_PER_CHAR * length + QUOTES_AND_SEPARATOR * width;
        this.columns = header.firstRows()
                .map(first -> TableColumns.numbered(width, first.cells(), options, notices))
                .orElseGet(() -> new TableColumns(header.names(), header.title(), options, notices));
        this.sampler = new RowSampler(articles, columns.names(), this::read, () -> isIdle(window.start()));
        String separator = new String(new byte[] {(byte) header.separator()}, Charsets.WINDOWS_1252);
        this.layout = new TableRow.Header(
                header.names(),
                header.written(),
                columns.text(),
                header.separator() == 0 ? ',' : separator.charAt(0),
                header.firstRow()
                        .map(FirstRows.Row::lineEnd)
                        .orElse(skipped.toString().endsWith("\r\n") ? "\r\n" : "\n"),
                window.input().byteOrderMark() ? "\uFEFF" : "");
    }

    /** Returns whether the table has a column for a field. */
    public boolean has(Field field) {
        return columns.names().containsKey(field);
    }

    /** The number of columns up to the last named one. */
    private static int named(List<String> names) {
        int named = names.size();
        while (named > 0 && names.get(named - 1).isBlank()) {
            named--;
        }
        return named;
    }

    @Override
    public @Nullable DataRecord next() throws IOException {
        return sampler.next();
    }

    @Override
    public Optional<TableRow.Header> header() {
        return Optional.of(layout);
    }

    @Override
    public String rest() {
        return new String(skipped.toString().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    @Override
    public Optional<RowExcerpt> restOfTable() {
        return Optional.of(new RowExcerpt(gap(), null, layout.separator()));
    }

    private @Nullable DataRecord read() throws IOException {
        for (DelimitedRow row = nextRow(); row != null; row = nextRow()) {
            if (blankLines > 0 && (row.isOversized() || !isEmpty(row))) {
                waiting = row;
                return blankRow(layout, ++number, line - blankLines--);
            }
            long begin = line;
            line += row.lines();
            if (row.isOversized()) {
                // Its leading values keep its place in a table.
                return record(row, begin, Optional.of(RecordOptions.tooLarge(options.largest())), row.count());
            }
            boolean isHeader = isHeader(row);
            if (isHeader) {
                notices.add(TableColumns.REPEATED_HEADER, place(begin));
            } else if (blankRows && width == 1 && isEmpty(row)) {
                blankLines += row.lines();
            } else if (!isEmpty(row) || (blankRows && row.count() == width && !row.isRule())) {
                if (header.mayBeUnquoted() && row.hasLiteralQuote()) {
                    notices.add("unescaped quotation marks were kept as text", place(begin));
                }
                Optional<Problem> wrong = wrongCount(row);
                return wrong.isEmpty()
                        ? record(row, begin, malformedCell(row), row.count())
                        : record(row, begin, wrong, row.count() - 1);
            }
            if (skipped.length() <= options.largest()) {
                skip(row.source(), isHeader);
            }
        }
        return null;
    }

    /** Keeps lines that are not records for the excerpt of the next one. */
    private void skip(String lines, boolean endsWithHeader) {
        int start = skipped.length();
        skipped.append(lines);
        if (endsWithHeader) {
            int end = skipped.length();
            while (end > start && "\r\n".indexOf(skipped.charAt(end - 1)) >= 0) {
                end--;
            }
            headerEnds.add(end);
        }
    }

    /** Returns the excerpt of a row, which is null if it is oversized. */
    private RowExcerpt excerpt(@Nullable DelimitedRow row) {
        RowExcerpt.Gap before = gap();
        skipped.setLength(0);
        headerEnds.clear();
        return new RowExcerpt(before, row, layout.separator());
    }

    private RowExcerpt.Gap gap() {
        return skipped.isEmpty()
                ? RowExcerpt.Gap.NONE
                : new RowExcerpt.Gap(skipped.toString(), List.copyOf(headerEnds));
    }

    private @Nullable DelimitedRow nextRow() throws IOException {
        if (parser == null) {
            parser = newParser();
        }
        DelimitedRow row = waiting != null ? waiting : parser.next(line);
        waiting = null;
        return row;
    }

    /** Chooses the dialect. In a table of one column, only the file name shows it. */
    private RowParser newParser() throws IOException {
        if (header.separator() == '\t') {
            TsvParser tabs = new TsvParser(window, width, header.allQuoted(), options.largest());
            tabs.sampleCommas(stalled);
            return tabs;
        }
        return header.mayBeUnquoted()
                        && width == 1
                        && TSV_NAME.matcher(options.name()).find()
                ? new TsvParser(window, 1, true, options.largest())
                : new CsvParser(window, header.separator(), width, header.mayBeUnquoted(), options.largest());
    }

    /** Returns whether a row repeats the header, as in concatenated tables. */
    private boolean isHeader(DelimitedRow row) {
        List<String> names = header.names();
        return header.firstRow().isEmpty()
                && row.count() == names.size()
                && row.length() <= longestHeader
                && row.texts().equals(names);
    }

    /** Returns whether a row is blank or a rule below the header. In a single-column table, a quoted empty value is not blank. */
    private boolean isEmpty(DelimitedRow row) {
        if (width > 1 && row.isRule()) {
            return true;
        }
        for (int i = 0; i < row.count(); i++) {
            if (!row.isBlank(i) || (header.names().size() == 1 && row.isQuoted(i))) {
                return false;
            }
        }
        return true;
    }

    /** Describes a wrong number of values. */
    private Optional<Problem> wrongCount(DelimitedRow row) {
        int count = row.count();
        while (count > width && row.isBlank(count - 1)) {
            count--; // trailing separators
        }
        if (count < width && count >= named + shift) {
            return Optional.empty(); // only unnamed columns are missing
        }
        if (number == 0 && count == width + 1 && header.firstRow().isEmpty() && isRowName(row)) {
            shift = 1; // R names its rows, but not the column with their names
            width++;
            List<String> names = new ArrayList<>(layout.names());
            List<String> written = new ArrayList<>(layout.written());
            names.add(0, "");
            written.add(0, "");
            layout = new TableRow.Header(
                    names, written, layout.text() + 1, layout.separator(), layout.lineEnd(), layout.byteOrderMark());
        }
        String model = header.firstRow().isPresent() ? "the other rows" : "the header";
        return count == width
                ? Optional.empty()
                : Optional.of(Problem.of(RowParser.columns(count), width + ", as in " + model));
    }

    private boolean isRowName(DelimitedRow row) {
        return row.text(0).matches("[0-9]+") && (header.separator() == '\t' || row.isQuoted(0));
    }

    /** Returns the record of a row. Only the given number of leading values is reliable. */
    private DataRecord record(DelimitedRow row, long begin, Optional<Problem> known, int whole) {
        number++;
        List<Problem> errors = new ArrayList<>();
        IntFunction<String> cells = column -> column + shift < whole ? row.text(column + shift) : "";
        int textColumn = columns.text(cells);
        int text = textColumn + shift;
        boolean escaped = header.separator() == '\t' && text < whole && !row.isQuoted(text);
        Map<Field, String> values = columns.values(
                textColumn,
                column -> {
                    try {
                        return column + shift < whole ? value(row, column + shift) : null;
                    } catch (MalformedDataException e) {
                        errors.add(e.problem());
                        return null;
                    }
                },
                escaped,
                begin);
        Optional<Problem> problem = known.isPresent()
                ? known
                : errors.isEmpty() ? columns.error(textColumn, cells) : Optional.of(errors.getFirst());
        if (problem.isEmpty()) {
            columns.check(values, cells, begin);
        }
        List<String> written =
                cells(row, problem.isEmpty() || row.isOversized() ? width : row.count(), problem.isPresent());
        RowExcerpt excerpt = excerpt(row.isOversized() ? null : row);
        return new DataRecord(
                begin, number, values, problem, TableRow.ofWritten(layout.withText(text), written, excerpt));
    }

    /** Returns so many cells of a row. Those that it lacks are empty, and so are those that fail it because they are not text. */
    private List<String> cells(DelimitedRow row, int count, boolean hasFailed) {
        boolean checks = hasFailed && !options.lenient();
        List<String> cells = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            cells.add(i < row.count() && (!checks || row.isText(i)) ? row.cell(i) : "");
        }
        return cells;
    }

    private String value(DelimitedRow row, int index) {
        return FormulaEscape.unescape(row.cell(index, decoder));
    }

    /** Returns the error of the first cell that is not text. Labelled data needs only its fields. */
    private Optional<Problem> malformedCell(DelimitedRow row) {
        if (options.lenient() || options.fields().isWanted(Field.LABEL)) {
            return Optional.empty();
        }
        try {
            row.requireText(decoder);
            return Optional.empty();
        } catch (MalformedDataException e) {
            return Optional.of(e.problem());
        }
    }
}
