package org.parasift.io.internal.table;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.binary.RowSource.Row;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.json.JsonLiterals;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.record.Ambiguity;
import org.parasift.io.internal.record.ArticleFields;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.RowSampler;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.MalformedDataException;

/** Reads the sheets of a workbook, or a Parquet file, as tables. Each sheet has its own header and layout. */
public final class BinaryTableReader extends DataReader {
    private final TypedRows rows;

    /** Rows that were read ahead to find a header or the end of a sheet. */
    private final Deque<Row> ahead = new ArrayDeque<>();

    private Table table;
    private boolean firstSheet = true;
    private long number;

    /** Whether the first record of labelled data is a paragraph; all later ones must agree. */
    private @Nullable Boolean labelledParagraphs;

    /** The reason why the first sheet without a text column has none. */
    private @Nullable MalformedDataException problem;

    /** What the first ambiguous one of the finished sheets left unclear. */
    private Optional<Ambiguity> earlierAmbiguity = Optional.empty();

    public BinaryTableReader(TypedRows rows, RecordOptions options) throws IOException {
        super(new ByteWindow(InputStream.nullInputStream(), Optional.empty()), options, rows.notices);
        this.rows = rows;
        Table first = rows.schema().isEmpty() ? nextSheet() : new Table("", "", rows.schema(), false, List.of());
        if (first == null) {
            throw problem == null
                    ? new MalformedDataException(0, "an empty workbook", "a table with a header")
                    : problem;
        }
        table = first;
    }

    @Override
    public @Nullable DataRecord next() throws IOException {
        DataRecord record = table.sampler.next();
        while (record == null) {
            Table next = nextSheet();
            if (next == null) {
                return null;
            }
            earlierAmbiguity = ambiguity();
            table = next;
            record = table.sampler.next();
        }
        if (labelledParagraphs == null && options.fields().isWanted(Field.LABEL)) {
            labelledParagraphs = table.layout.inArticles();
        }
        if (inArticles() && !table.layout.inArticles()) {
            throw unlikeFirstSheet("separate texts", "paragraph rows");
        }
        if (!inArticles() && table.layout.inArticles()) {
            throw unlikeFirstSheet("paragraph rows", "separate texts");
        }
        return record;
    }

    private MalformedDataException unlikeFirstSheet(String found, String expected) {
        Problem unlike =
                Problem.of(found + " in sheet " + Quoting.quote(table.sheet), expected + ", as in the first sheet");
        return new MalformedDataException(
                0,
                unlike.withRemedy(Phrase.naming(Setting.ARTICLE_COLUMN, "").plus(" reads all rows as separate texts")));
    }

    @Override
    public boolean inArticles() {
        return labelledParagraphs == null ? table.layout.inArticles() : labelledParagraphs;
    }

    @Override
    public Optional<Ambiguity> ambiguity() {
        return earlierAmbiguity.or(super::ambiguity);
    }

    @Override
    protected ArticleFields articles() {
        return table.layout;
    }

    @Override
    public Phrase place(long line) {
        return table.own.place(line);
    }

    @Override
    public Optional<TableRow.Header> header() {
        return Optional.of(table.header);
    }

    /** Advances past the header of the next sheet with a text column, and reports the rows of the sheets before it. */
    private @Nullable Table nextSheet() throws IOException {
        for (Row first = peek(); first != null; first = peek()) {
            String sheet = first.sheet();
            String suffix = firstSheet ? "" : ":" + sheet;
            firstSheet = false;
            List<Row> head = new ArrayList<>();
            HeaderSearch search = new HeaderSearch(options.fields());
            int best = 0;
            for (Row row = take(sheet); row != null; row = head.size() < HeaderSearch.ROWS ? take(sheet) : null) {
                if (!head.isEmpty() && row.number() > head.getLast().number() + 1) {
                    search.offer(List.of());
                }
                best = search.offer(TypedRows.cells(row)) ? head.size() : best;
                head.add(row);
            }
            List<List<String>> cells = new ArrayList<>();
            for (Row row : head) {
                cells.add(TypedRows.cells(row));
            }
            int header = options.fields().isNumbered()
                    ? ColumnNumbers.header(options.fields(), cells).orElse(-1)
                    : best;
            try {
                int width = cells.stream().mapToInt(List::size).max().orElseThrow();
                Table found = header < 0
                        ? new Table(sheet, suffix, Collections.nCopies(width, ""), false, cells)
                        : new Table(sheet, suffix, cells.get(header), header > 0, List.of());
                found.lastRow =
                        header < 0 ? head.get(0).number() - 1 : head.get(header).number();
                for (int i = head.size() - 1; i > header; i--) {
                    ahead.push(head.get(i));
                }
                return found;
            } catch (MalformedDataException e) {
                if (problem == null) {
                    problem = new MalformedDataException(0, ColumnNumbers.withAdvice(e, options.fields(), cells));
                }
                head.forEach(this::skip);
                for (Row row = take(sheet); row != null; row = take(sheet)) {
                    skip(row);
                }
            }
        }
        return null;
    }

    private void skip(Row row) {
        notices.skip(
                "a row outside a table with a text column",
                Phrase.see(Setting.TEXT_COLUMN),
                Phrase.line(options.name() + ":" + row.sheet(), row.number()));
    }

    /** Consumes the next row if it belongs to this sheet. */
    private @Nullable Row take(String sheet) throws IOException {
        Row row = peek();
        return row != null && row.sheet().equals(sheet) ? ahead.remove() : null;
    }

    /** Returns the next row, skipping the blank rows of sheets. */
    private @Nullable Row peek() throws IOException {
        while (ahead.isEmpty()) {
            Row row = rows.next();
            if (row == null) {
                break;
            }
            if (row.sheet().isEmpty()
                    || !row.values().stream().allMatch(value -> value.asText("").isBlank())) {
                ahead.add(row);
            }
        }
        return ahead.peek();
    }

    /** A sheet below its header, or a whole Parquet file. */
    private final class Table {
        final String sheet;
        final RecordOptions own;
        final TableColumns columns;
        final TableRow.Header header;
        final ArticleFields layout;
        final RowSampler sampler;

        /** The number of the last row of a sheet that was returned, or of the header. */
        long lastRow;

        /** {@code suffix} follows the file name in messages. Only a table without a header has {@code firstRows}. */
        Table(String sheet, String suffix, List<String> names, boolean belowTitle, List<List<String>> firstRows) {
            this.sheet = sheet;
            this.own = options.withName(options.name() + suffix);
            this.columns = firstRows.isEmpty()
                    ? new TableColumns(names, belowTitle, own, notices)
                    : TableColumns.numbered(names.size(), firstRows, own, notices);
            this.header = new TableRow.Header(names, columns.text(), ',', "\n", "");
            this.layout = articles.forSheet(own);
            this.sampler = new RowSampler(layout, columns.names(), this::read, () -> false);
        }

        private @Nullable DataRecord read() throws IOException {
            for (Row row = take(sheet); row != null; row = take(sheet)) {
                if (blankRows && !sheet.isEmpty() && row.number() > lastRow + 1) {
                    ahead.push(row);
                    return blankRow(header, ++number, ++lastRow);
                }
                lastRow = row.number();
                List<String> cells = TypedRows.cells(row);
                if (!cells.equals(header.names())) {
                    return record(row, cells);
                }
                notices.add(TableColumns.REPEATED_HEADER, own.place(row.number()));
            }
            return null;
        }

        private DataRecord record(Row row, List<String> cells) throws IOException {
            long line = row.number();

            int width = header.names().size();
            if (cells.isEmpty()) {
                TableRow blank = new TableRow(header, Collections.nCopies(width, ""), List.of());
                return new DataRecord(line, ++number, Map.of(), tooLarge(), blank);
            }
            List<String> literals = new ArrayList<>();
            for (JsonNode value : row.values()) {
                literals.add(JsonLiterals.of(value));
            }
            while (cells.size() < width) {
                cells.add("");
                literals.add("null");
            }
            if (cells.stream().skip(width).anyMatch(cell -> !cell.isBlank())) {
                String limit = header.isAbsent() ? "column " + width : "the header";
                notices.add("cells to the right of " + limit + " are ignored", own.place(line));
            }
            int text = columns.text(cells::get);
            TableRow all = new TableRow(header.withText(text), cells.subList(0, width), literals.subList(0, width));
            boolean binary =
                    text < row.values().size() && row.values().get(text).isBinary();
            Optional<Problem> error = all.size() > options.largest()
                    ? tooLarge()
                    : binary
                            ? Optional.of(Problem.of("bytes that are not text", "UTF-8"))
                            : columns.error(text, cells::get);
            Map<Field, String> values = columns.values(text, cells::get, false, line);
            columns.check(values, cells::get, line);
            // Unlike a sheet, Parquet tells a missing label from an empty one.
            int label = header.names().indexOf(columns.names().getOrDefault(Field.LABEL, ""));
            if (sheet.isEmpty() && label >= 0 && literals.get(label).equals("null")) {
                values.remove(Field.LABEL);
            }
            return new DataRecord(line, ++number, values, error, all);
        }

        private Optional<Problem> tooLarge() {
            return Optional.of(RecordOptions.tooLarge(options.largest()));
        }
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
