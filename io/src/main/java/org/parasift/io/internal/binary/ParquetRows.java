package org.parasift.io.internal.binary;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.BufferedInputStream;
import java.io.IOException;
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
import java.util.stream.Stream;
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
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;

/**
 * Streams the rows of a Parquet file, after a header row. Parquet's own library decodes and assembles the columns. Its
 * file reader requires Hadoop, so this class and {@link ParquetPages} locate the pages instead.
 *
 * <p>That reader also does not limit the decompressed size of a page.
 */
public final class ParquetRows implements RowSource {
    private static final int TAIL = 8;

    /** The approximate memory that a parsed footer needs per stored byte. */
    private static final long FOOTER_EXPANSION = 8;

    private final FileChannel file;
    private final Limits limits;
    private final ParquetField root;
    private final MessageType schema;
    private final Iterator<RowGroup> groups;
    private @Nullable RecordReader<Group> records;
    private long left;
    private long number;
    private long held;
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
            throw new ProblemException(Problem.of("a truncated Parquet file", "a footer at its end"));
        }
        limits.check(FOOTER_EXPANSION * length, 0);
        FileMetaData footer = Util.readFileMetaData(
                new BufferedInputStream(Channels.newInputStream(file.position(file.size() - TAIL - length))));
        root = ParquetField.read(footer.getSchemaIterator(), ArrowDurations.in(footer), 0);
        schema = new MessageType(
                "row", root.children().stream().map(ParquetField::type).toList());
        groups = footer.getRow_groupsIterator();
    }

    /** Returns the path of each value that lies inside a struct, list or map. */
    public List<List<String>> nestedPaths() {
        return schema.getColumns().stream()
                .filter(column -> column.getPath().length > 1 || column.getMaxRepetitionLevel() > 0)
                .map(column -> List.of(column.getPath()))
                .toList();
    }

    @Override
    public @Nullable Row next() throws IOException {
        if (number == 0) {
            Stream<JsonNode> names = schema.getFields().stream().map(field -> TextNode.valueOf(field.getName()));
            return new Row("", number++, names.toList());
        }
        while (left <= 0 || records == null) {
            if (!groups.hasNext()) {
                return null;
            }
            RowGroup group = groups.next();
            left = group.getNum_rows();
            records = null; // frees the previous group's pages
            held = 0;
            records = left <= 0
                    ? null
                    : new ColumnIOFactory()
                            .getColumnIO(schema)
                            .getRecordReader(pages(group), new GroupRecordConverter(schema));
        }
        left--;
        Group row = records.read();
        return new Row("", number++, root.size(row) > limits.row() ? List.of() : root.members(row));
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

    private void reserve(long moreHeld, long moreDecompressed) throws IOException {
        held += moreHeld;
        decompressed += moreDecompressed;
        limits.check(held, decompressed);
    }

    @Override
    public void close() {}
}
