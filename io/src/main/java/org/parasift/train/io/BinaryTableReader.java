package org.parasift.train.io;

import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.binary.ParquetRows;
import org.parasift.io.internal.binary.RowSource;
import org.parasift.io.internal.binary.XlsxRows;

/** Reads xlsx and Parquet as tables. Both need random access, so the stream is copied to a temporary file. */
final class BinaryTableReader extends DataReader {
    private static final int HEADER_ROWS = 30;

    /** Pages and string tables of this size are accepted whatever the limits. */
    private static final long SMALL = 16L << 20;

    /** The fast writer prints doubles identically on every JDK. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .build();

    private final Path copy;
    private final FileChannel channel;
    private @Nullable RowSource source;
    private final Map<Field, String> names = new EnumMap<>(Field.class);
    private Map<Field, Integer> columns = Map.of();
    private TableRow.@Nullable Header header;
    private String sheet = "";
    private long number;
    private Optional<TableRow> lastRow = Optional.empty();
    private final RowSampler sampler = new RowSampler(articles, this::read, () -> lastRow, () -> false);

    BinaryTableReader(InputStream in, boolean parquet, RecordOptions options, int ratio) throws IOException {
        super(new ByteWindow(EncodedInput.open(InputStream.nullInputStream(), Optional.empty())), options);
        copy = Files.createTempFile("parasift", ".table");
        channel = FileChannel.open(copy, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try (in) {
            long size = in.transferTo(Channels.newOutputStream(channel));
            var limits = new RowSource.Limits(Math.max(SMALL, options.largest()), Math.max(SMALL, size * ratio));
            source = parquet ? new ParquetRows(channel, limits) : new XlsxRows(copy, limits);
            findHeader(nextRow());
        } catch (MalformedDataException e) {
            close();
            throw e;
        } catch (IOException | RuntimeException e) {
            close();
            throw damaged(e);
        }
    }

    @Override
    public @Nullable DataRecord next() throws IOException {
        return sampler.next(names);
    }

    @Override
    public Optional<TableRow> row() {
        return sampler.row();
    }

    @Override
    public Optional<TableRow.Header> header() {
        return Optional.ofNullable(header);
    }

    /** Advances past the next header that names a text column, reporting the rows before it. */
    private void findHeader(RowSource.@Nullable Row first) throws IOException {
        MalformedDataException problem = null;
        for (RowSource.Row row = first; row != null; row = nextRow()) {
            List<String> cells = cells(row);
            try {
                // After the first row, only an exact column name is evidence of a header.
                if (problem == null
                        || (row.number() <= HEADER_ROWS && options.fields().known(cells) > 0)) {
                    columns = options.fields().findNeeded(cells);
                    columns.forEach((field, column) -> names.put(field, cells.get(column)));
                    options.fields()
                            .notice(Field.TEXT, names.getOrDefault(Field.TEXT, "text"))
                            .ifPresent(notice -> notices.add(notice, options.name()));
                    header = new TableRow.Header(cells, columns.getOrDefault(Field.TEXT, 0), ',', "\n", "");
                    sheet = row.sheet();
                    return;
                }
            } catch (MalformedDataException e) {
                problem = problem == null ? e : problem;
            }
            if (row.sheet().isEmpty()) {
                break;
            }
            notices.skip(
                    "a row outside a table with a text column",
                    "; see --text-column",
                    options.name() + ":" + row.sheet() + ":" + row.number());
        }
        if (header == null) {
            throw problem == null
                    ? new MalformedDataException(0, "an empty workbook", "a table with a header")
                    : problem;
        }
    }

    private @Nullable DataRecord read() throws IOException {
        RowSource.Row row = nextRow();
        while (row != null && !row.sheet().equals(sheet)) {
            findHeader(row);
            row = nextRow();
        }
        if (row == null || header == null) {
            return null;
        }
        List<String> cells = cells(row);
        List<String> literals = new ArrayList<>();
        for (JsonNode value : row.values()) {
            literals.add(JSON.writeValueAsString(value));
        }
        int width = header.names().size();
        while (cells.size() < width) {
            cells.add("");
            literals.add("null");
        }
        if (cells.stream().skip(width).anyMatch(cell -> !cell.isBlank())) {
            notices.add("cells to the right of the header are ignored", options.name() + ":" + row.number());
        }
        TableRow table = new TableRow(header, cells.subList(0, width), literals.subList(0, width), "");
        boolean binary = header.text() < row.values().size()
                && row.values().get(header.text()).isBinary();
        String wrong = table.size() > options.largest()
                ? RecordOptions.tooLarge(options.largest())
                : binary ? "bytes that are not text (expected UTF-8)" : "";
        Map<Field, String> values = new EnumMap<>(Field.class);
        long line = row.number();
        columns.forEach((field, column) -> values.put(
                field,
                field == Field.TEXT
                        ? texts.of(cells.get(column), line)
                        : cells.get(column).strip()));
        lastRow = Optional.of(table);
        return new DataRecord(line, ++number, values, wrong, Optional.empty(), "");
    }

    /** Returns the next row, skipping the blank rows of a sheet. */
    private RowSource.@Nullable Row nextRow() throws IOException {
        try {
            RowSource.Row row;
            do {
                row = Objects.requireNonNull(source).next();
            } while (row != null
                    && !row.sheet().isEmpty()
                    && cells(row).stream().allMatch(String::isBlank));
            return row;
        } catch (RuntimeException e) {
            throw damaged(e);
        }
    }

    private static List<String> cells(RowSource.Row row) throws IOException {
        List<String> cells = new ArrayList<>();
        for (JsonNode value : row.values()) {
            cells.add(
                    value.isNull()
                            ? ""
                            : value.isContainerNode()
                                            || (value.isFloatingPointNumber() && Double.isFinite(value.asDouble()))
                                    ? JSON.writeValueAsString(value)
                                    : value.asText());
        }
        return cells;
    }

    /** The libraries report malformed files with many kinds of unchecked exception. */
    private static IOException damaged(Exception e) {
        if (e instanceof IOException direct) {
            return direct;
        }
        return e.getCause() instanceof IOException cause
                ? cause
                : new IOException("a damaged file (" + e.getMessage() + ")", e);
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            if (source != null) {
                source.close();
            }
        } finally {
            Files.deleteIfExists(copy);
        }
    }
}
