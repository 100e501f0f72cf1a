package org.parasift.io.internal.table;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.record.DelimitedRow;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.TextDecoder;
import org.parasift.io.internal.stream.UnsupportedFormat;

/**
 * A table's header and separator. The separator is the one that yields the requested column names. Blank lines, a title and a line
 * such as {@code sep=;} may precede the header. If the text column is a number, see {@link ColumnNumbers}.
 *
 * @param separator the byte between values, as ISO 8859-1; 0 if there is only one column
 * @param names the column names, which are all empty if there is no header
 * @param written the names as they are in the file, with any formula escape; empty if there is no header
 * @param allQuoted whether values seem to be quoted even if they need not be
 * @param line the line after the header, counted from 1
 * @param title whether anything but blank lines precedes the header
 * @param firstRows the first rows of a table without a header
 */
record TableHeader(
        char separator,
        List<String> names,
        List<String> written,
        boolean allQuoted,
        long line,
        boolean title,
        Optional<FirstRows> firstRows) {
    private static final String SEPARATORS = ",;\t|";

    private static final int HEAD = 1 << 16;

    private static final Pattern BLANK = Pattern.compile("[\\s\",;|]*+");

    private static final int MAX_SEPARATOR_LINE = 20;
    private static final Pattern SEPARATOR_LINE = Pattern.compile("(?i)\"?sep=([^\"\r\n])\"?[,;\t|]*(?:\r\n|[\r\n])");

    /**
     * Finds and consumes the header. It waits for further lines only if the first has no text column.
     *
     * @throws MalformedDataException if a required column is missing, or the decoder refuses the header or a title
     */
    static TableHeader find(ByteWindow window, RecordOptions options, TextDecoder decoder, BooleanSupplier stalled)
            throws IOException {
        FieldNames fields = options.fields();
        if (fields.isNumbered()) {
            return numbered(window, options, decoder, stalled);
        }
        while (true) {
            boolean whole = window.ended() || window.size() > HEAD;
            if (whole) {
                awaitFirstLine(window, options.largest());
            }
            refuseSpacedTable(window);
            Candidate best = null;
            for (char separator : separators(window).toCharArray()) {
                Candidate found = find(window, fields, separator, whole);
                best = found != null && (best == null || found.isBetterThan(best)) ? found : best;
            }
            if (best != null && (best.isSure() || whole)) {
                return best.header(window, options, decoder);
            }
            if (whole) {
                String found =
                        BLANK.matcher(window.raw(window.start(), window.end())).matches() && window.ended()
                                ? "an empty file"
                                : "no header in the first " + HeaderSearch.ROWS + " rows";
                throw new MalformedDataException(0, found, "a table with a header line");
            }
            window.fill();
        }
    }

    /** Reads until the window holds the first line that is not empty, however wide the table is. */
    private static void awaitFirstLine(ByteWindow window, long largest) throws IOException {
        long limit = Math.max(HEAD, largest);
        int at = 0;
        while (at <= limit && window.peek(at) >= 0 && window.isLineEnd(at)) {
            at++;
        }
        if (at > limit) {
            throw new MalformedDataException(0, "more than " + limit + " bytes of blank lines", "a table");
        }
        while (at <= limit && window.peek(at) >= 0 && !window.isLineEnd(at)) {
            at++;
        }
        if (at > limit) {
            throw new MalformedDataException(1, RecordOptions.tooLarge(largest));
        }
        window.peek(at + "\r\n".length());
    }

    private static void refuseSpacedTable(ByteWindow window) {
        UnsupportedFormat.refuseSpacedTable(window.raw(window.start(), Math.min(window.start() + HEAD, window.end())));
    }

    private static void requireWidth(int columns, long line) {
        if (columns > RowParser.MAX_COLUMNS) {
            throw new MalformedDataException(
                    line, RowParser.columns(columns), "fewer; remove those that are not needed");
        }
    }

    private static TableHeader numbered(
            ByteWindow window, RecordOptions options, TextDecoder decoder, BooleanSupplier stalled) throws IOException {
        for (int at = 0; at < MAX_SEPARATOR_LINE && window.peek(at) >= 0 && window.peek(at) != '\n'; at++) {}
        FieldNames fields = options.fields();
        int skipped = separatorLine(window);
        FirstRows sample = FirstRows.read(window, separators(window), skipped, options.largest(), stalled);
        if (fields.needed().stream().map(fields::name).allMatch("1"::equals) && skipped == 0) {
            sample = sample.orOneColumn(window, skipped);
        }
        if (sample.rows().isEmpty()) {
            awaitFirstLine(window, options.largest());
            throw window.ended()
                    ? new MalformedDataException(0, "an empty file", "a table")
                    : new MalformedDataException(1, RecordOptions.tooLarge(options.largest()));
        }
        refuseSpacedTable(window);
        requireWidth(sample.width(), 1);
        OptionalInt header = ColumnNumbers.header(fields, sample.cells());
        if (header.isPresent()) {
            FirstRows.Row named = sample.rows().get(header.getAsInt());
            return new Candidate(sample.separator(), named.source(), named.cells(), 0, header.getAsInt() == 0, true)
                    .header(window, options, decoder);
        }
        window.pass(window.start() + skipped);
        return new TableHeader(
                sample.separator(),
                Collections.nCopies(sample.width(), ""),
                List.of(),
                sample.isQuoted(FieldNames.number(fields.name(fields.leading())) - 1),
                skipped > 0 ? 2 : 1,
                false,
                Optional.of(sample));
    }

    /** Returns the first row of a table without a header. */
    Optional<FirstRows.Row> firstRow() {
        return firstRows.map(sample -> sample.rows().getFirst());
    }

    /** Returns whether the table may have been written without any quoting, as plain lists and the output of sqlite3 are. */
    boolean mayBeUnquoted() {
        return (separator == 0 || separator == '|') && !allQuoted;
    }

    /** Returns the separators to try, as ISO 8859-1. */
    private static String separators(ByteWindow window) {
        return declaration(window).map(line -> line.group(1)).orElse(SEPARATORS);
    }

    /** Returns the length of a first line that declares the separator, with its terminator, or 0. */
    private static int separatorLine(ByteWindow window) {
        return declaration(window).map(Matcher::end).orElse(0);
    }

    private static Optional<Matcher> declaration(ByteWindow window) {
        int end = Math.min(window.start() + MAX_SEPARATOR_LINE + 1, window.end());
        return Optional.of(SEPARATOR_LINE.matcher(window.raw(window.start(), end)))
                .filter(Matcher::lookingAt);
    }

    /**
     * A candidate header row.
     *
     * @param score its {@link HeaderSearch#score}
     * @param first whether only blank rows precede it
     * @param isSure whether it is the header regardless of later rows
     */
    private record Candidate(
            char separator, RowSample.Row row, List<String> names, int score, boolean first, boolean isSure) {
        boolean isBetterThan(Candidate other) {
            if (score != other.score) {
                return score > other.score;
            }
            return names.size() != other.names.size() ? names.size() > other.names.size() : first && !other.first;
        }

        TableHeader header(ByteWindow window, RecordOptions options, TextDecoder decoder) throws IOException {
            DelimitedRow values = row.values();
            long line = row.line();
            // Output repeats the titles. Labelled data needs only its fields.
            if (!first && !options.fields().isWanted(Field.LABEL)) {
                RowSample titles = new RowSample(window, separator, separatorLine(window), true);
                for (RowSample.Row title = titles.next();
                        title != null && title.start() < row.start();
                        title = titles.next()) {
                    title.requireText(decoder);
                }
            }
            row.requireText(decoder);
            FieldNames fields = options.fields();
            try {
                fields.findNeeded(names);
            } catch (MalformedDataException e) {
                FirstRows sample = FirstRows.of(window, separators(window), separatorLine(window));
                throw new MalformedDataException(line, ColumnNumbers.withAdvice(e, fields, sample.cells()));
            }
            window.pass(window.start() + row.start() + values.size());
            return new TableHeader(
                    names.size() == 1 ? 0 : separator,
                    names,
                    IntStream.range(0, values.count()).mapToObj(values::cell).toList(),
                    values.isQuoted(0),
                    line + values.lines(),
                    !first,
                    Optional.empty());
        }
    }

    /**
     * Returns the most likely header for a separator, the first non-blank row if none names a text column, or null if there
     * is no such row.
     */
    private static @Nullable Candidate find(ByteWindow window, FieldNames fields, char separator, boolean whole)
            throws IOException {
        RowSample sample = new RowSample(window, separator, separatorLine(window), whole);
        HeaderSearch search = new HeaderSearch(fields);
        Candidate best = null;
        for (int rows = 0; rows < HeaderSearch.ROWS && (best == null || !best.isSure()); rows++) {
            RowSample.Row row = sample.next();
            if (row == null) {
                break;
            }
            if (row.values().count() > RowParser.MAX_COLUMNS && best != null) {
                continue; // it fails as a row
            }
            requireWidth(row.values().count(), row.line());
            List<String> names = row.values().texts();
            if (search.offer(names)) {
                best = new Candidate(separator, row, names, search.score(), search.isFirst(), search.isSure());
            }
        }
        return best;
    }
}
