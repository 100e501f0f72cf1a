package org.parasift.io.internal.binary;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.convert.GroupRecordConverter;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.Util;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.RecordReader;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * Streams the rows of a Parquet file, after a header row. Parquet's own library decodes and assembles the columns. Its
 * file reader requires Hadoop, so this class and {@link ParquetPages} locate the pages instead.
 */
public final class ParquetRows implements RowSource {
    private static final int TAIL = 8;

    private final FileChannel file;
    private final Limits limits;
    private final ParquetField root;
    private final MessageType schema;
    private final Iterator<RowGroup> groups;
    private @Nullable RecordReader<Group> records;
    private long left;
    private long number;
    private long decompressed;

    /** Reads the footer. The caller closes the channel. */
    public ParquetRows(FileChannel file, Limits limits) throws IOException {
        this.file = file;
        this.limits = limits;
        ByteBuffer tail = ByteBuffer.allocate(TAIL).order(ByteOrder.LITTLE_ENDIAN);
        file.read(tail, Math.max(0, file.size() - TAIL));
        int length = tail.getInt(0);
        if (!new String(tail.array(), StandardCharsets.ISO_8859_1).endsWith("PAR1")
                || length < 0
                || length > file.size() - TAIL) {
            throw new IOException("a truncated Parquet file (expected a footer at its end)");
        }
        limits.check(length, 0);
        FileMetaData footer = Util.readFileMetaData(
                new BufferedInputStream(Channels.newInputStream(file.position(file.size() - TAIL - length))));
        root = ParquetField.read(footer.getSchemaIterator(), 0);
        schema = new MessageType(
                "row", root.children().stream().map(ParquetField::type).toList());
        groups = footer.getRow_groupsIterator();
    }

    @Override
    public @Nullable Row next() throws IOException {
        if (number == 0) {
            return new Row(
                    "",
                    number++,
                    root.children().stream()
                            .<JsonNode>map(
                                    field -> TextNode.valueOf(field.element().getName()))
                            .toList());
        }
        while (left <= 0 || records == null) {
            if (!groups.hasNext()) {
                return null;
            }
            RowGroup group = groups.next();
            left = group.getNum_rows();
            records = left <= 0
                    ? null
                    : new ColumnIOFactory()
                            .getColumnIO(schema)
                            .getRecordReader(pages(group), new GroupRecordConverter(schema));
        }
        left--;
        return new Row("", number++, root.members(records.read()));
    }

    private PageReadStore pages(RowGroup group) {
        Map<List<String>, ColumnMetaData> columns = new HashMap<>();
        group.getColumns()
                .forEach(chunk -> columns.put(chunk.getMeta_data().getPath_in_schema(), chunk.getMeta_data()));
        return new PageReadStore() {
            @Override
            public PageReader getPageReader(ColumnDescriptor column) {
                return new ParquetPages(
                        file,
                        Objects.requireNonNull(columns.get(List.of(column.getPath())), "a column is missing"),
                        ParquetRows.this::reserve);
            }

            @Override
            public long getRowCount() {
                return group.getNum_rows();
            }
        };
    }

    private void reserve(long bytes) {
        decompressed += bytes;
        try {
            limits.check(bytes, decompressed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {}
}
