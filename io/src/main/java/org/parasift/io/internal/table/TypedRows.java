package org.parasift.io.internal.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.binary.ParquetRows;
import org.parasift.io.internal.binary.RowSource;
import org.parasift.io.internal.binary.RowSource.Row;
import org.parasift.io.internal.binary.TemporaryFile;
import org.parasift.io.internal.binary.XlsxRows;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.NestedText;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.json.JsonLiterals;
import org.parasift.io.internal.stream.BulkInput;
import org.parasift.io.internal.stream.EncodedInput;
import org.parasift.io.internal.stream.LookAhead;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;

/**
 * The rows of a {@link RowSource}, as cells or as JSON Lines. Workbooks and Parquet need random access, so their stream is
 * copied to a temporary file.
 */
public final class TypedRows implements Closeable {
    final Notices notices = new Notices();
    private final Closeable file;
    private final RowSource source;
    private final Map<String, @Nullable String> partition;

    /** The column names of a Parquet file; empty for a workbook. */
    private final List<String> schema = new ArrayList<>();

    /** Reads the rows of any format, one of the first of which is the header. */
    public TypedRows(RowSource source) {
        this.source = source;
        this.file = () -> {};
        this.partition = Map.of();
    }

    /** Opens a file. Each Parquet row gets the {@code partition} values for which it has no column. */
    public TypedRows(LookAhead in, RecordOptions options, int ratio, Map<String, @Nullable String> partition)
            throws IOException {
        this.partition = new LinkedHashMap<>(partition);
        FileChannel copy = TemporaryFile.open();
        this.file = copy;
        try (in) {
            long size = in.transferTo(Channels.newOutputStream(copy));
            var limits = RowSource.Limits.of(size, options.largest(), ratio);
            if (!EncodedInput.begins(in.head(), 'P', 'A', 'R', '1')) {
                source = new XlsxRows(copy, limits, (text, place) -> notices.add(text, options.name() + ":" + place));
            } else {
                source = new ParquetRows(copy, limits);
                schema.addAll(cells(Objects.requireNonNull(source.next())));
                schema.forEach(this.partition::remove);
                schema.addAll(this.partition.keySet());
            }
        } catch (IOException | RuntimeException e) {
            copy.close();
            throw RowSource.damaged("file", "", e);
        }
    }

    List<String> schema() {
        return schema;
    }

    /** Returns whether the text lies in a struct or list, which only the JSON reader can select. */
    public boolean hasNestedText(FieldNames fields) {
        List<List<String>> paths = source instanceof ParquetRows parquet ? parquet.nestedPaths() : List.of();
        return NestedText.isIn(fields, schema, paths);
    }

    /** Returns the next row, or null at the end. */
    @Nullable
    Row next() throws IOException {
        try {
            Row row = source.next();
            if (row == null
                    || partition.isEmpty()
                    || schema.isEmpty()
                    || row.values().isEmpty()) {
                return row;
            }
            List<JsonNode> values = new ArrayList<>(row.values());
            partition
                    .values()
                    .forEach(value -> values.add(value == null ? NullNode.getInstance() : TextNode.valueOf(value)));
            return new Row(row.sheet(), row.number(), values);
        } catch (RuntimeException e) {
            throw RowSource.damaged("file", "", e);
        }
    }

    /** Returns the values of a row as a delimited table would have them. */
    static List<String> cells(Row row) throws IOException {
        List<String> cells = new ArrayList<>();
        for (JsonNode value : row.values()) {
            boolean json =
                    value.isContainerNode() || (value.isFloatingPointNumber() && Double.isFinite(value.asDouble()));
            cells.add(value.isNull() ? "" : json ? JsonLiterals.of(value) : value.asText());
        }
        return cells;
    }

    /** Returns the remaining Parquet rows as JSON Lines in UTF-8. Closing the stream closes the file. */
    public InputStream jsonLines(long largest) {
        return new BulkInput() {
            private InputStream line = InputStream.nullInputStream();

            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                Row row = line.available() > 0 ? null : next();
                if (row != null) {
                    if (row.values().isEmpty()) {
                        throw new MalformedDataException(row.number(), RecordOptions.tooLarge(largest));
                    }
                    String object = JsonLiterals.ofRow(schema, row.values());
                    line = new ByteArrayInputStream((object + "\n").getBytes(StandardCharsets.UTF_8));
                }
                return line.read(into, from, length);
            }

            @Override
            public void close() throws IOException {
                TypedRows.this.close();
            }
        };
    }

    @Override
    public void close() throws IOException {
        try (file) {
            source.close();
        }
    }
}
