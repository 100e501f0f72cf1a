package org.parasift.io.internal.binary;

import io.airlift.compress.v3.lz4.Lz4JavaDecompressor;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import io.airlift.compress.v3.zstd.ZstdJavaDecompressor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DataPageV2;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.Util;
import org.brotli.dec.BrotliInputStream;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;

/** Reads and decompresses the pages of one column chunk, one at a time. */
final class ParquetPages implements PageReader {
    /** The memory that a decoded dictionary needs per entry, in addition to its page. */
    private static final long ENTRY_BYTES = 64;

    private static final int ZSTD_MAGIC = 0x28B52FFD;
    private static final int ZSTD_SINGLE_SEGMENT = 0x20;
    private static final byte ZSTD_WINDOW_OF_8_MB = (23 - 10) << 3;

    private final FileChannel file;
    private final ColumnMetaData column;
    private final Budget budget;
    private long position;
    private long values;
    private long pageBytes;

    /** Accounts for pages before they are allocated. */
    interface Budget {
        /** Adds to the bytes in memory and to the bytes decompressed so far, and throws if either is too much. */
        void add(long held, long decompressed) throws IOException;
    }

    ParquetPages(FileChannel file, ColumnMetaData column, Budget budget) {
        this.file = file;
        this.column = column;
        this.budget = budget;
        long dictionary = column.getDictionary_page_offset();
        position = dictionary > 0 ? Math.min(dictionary, column.getData_page_offset()) : column.getData_page_offset();
    }

    @Override
    public long getTotalValueCount() {
        return column.getNum_values();
    }

    @Override
    public @Nullable DictionaryPage readDictionaryPage() {
        try {
            PageHeader header = header();
            var dictionary = header.getDictionary_page_header();
            if (dictionary == null) {
                return null;
            }
            budget.add(ENTRY_BYTES * Math.max(0, dictionary.getNum_values()), 0);
            return new DictionaryPage(
                    decompress(body(header), 0, header),
                    dictionary.getNum_values(),
                    encoding(dictionary.getEncoding()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public @Nullable DataPage readPage() {
        try {
            while (values < column.getNum_values()) {
                PageHeader header = header();
                budget.add(-pageBytes, 0);
                byte[] body = body(header);
                pageBytes = header.getUncompressed_page_size();
                var v1 = header.getData_page_header();
                var v2 = header.getData_page_header_v2();
                if (v1 != null) {
                    values += v1.getNum_values();
                    return new DataPageV1(
                            decompress(body, 0, header),
                            v1.getNum_values(),
                            header.getUncompressed_page_size(),
                            null,
                            encoding(v1.getRepetition_level_encoding()),
                            encoding(v1.getDefinition_level_encoding()),
                            encoding(v1.getEncoding()));
                }
                if (v2 != null) {
                    values += v2.getNum_values();
                    int repetition = v2.getRepetition_levels_byte_length();
                    int levels = repetition + v2.getDefinition_levels_byte_length();
                    return DataPageV2.uncompressed(
                            v2.getNum_rows(),
                            v2.getNum_nulls(),
                            v2.getNum_values(),
                            BytesInput.from(body, 0, repetition),
                            BytesInput.from(body, repetition, levels - repetition),
                            encoding(v2.getEncoding()),
                            v2.isIs_compressed()
                                    ? decompress(body, levels, header)
                                    : BytesInput.from(body, levels, body.length - levels),
                            null);
                }
            }
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private PageHeader header() throws IOException {
        return Util.readPageHeader(Channels.newInputStream(file.position(position)));
    }

    private byte[] body(PageHeader header) throws IOException {
        int stored = header.getCompressed_page_size();
        int size = header.getUncompressed_page_size();
        if (stored < 0 || size < 0 || stored > file.size() - file.position()) {
            throw new ProblemException(Problem.of("a damaged Parquet page").because("wrong size"));
        }
        budget.add((long) stored + size, size);
        byte[] body = TemporaryFile.read(file, file.position(), stored);
        position = file.position() + stored;
        budget.add(-stored, 0);
        CRC32 sum = new CRC32();
        sum.update(body);
        if (header.isSetCrc() && header.getCrc() != (int) sum.getValue()) {
            throw new ProblemException(Problem.of("a damaged Parquet page").because("wrong checksum"));
        }
        return body;
    }

    // Commons Compress 1.28.0 is too slow for this: on 4 MB of JSON, it decodes Snappy at 68 MB/s and LZ4 at 107 MB/s,
    // compared with 515 and 1,555 MB/s for aircompressor.
    private BytesInput decompress(byte[] body, int from, PageHeader header) throws IOException {
        int length = body.length - from;
        byte[] out = new byte[header.getUncompressed_page_size() - from];
        InputStream in = new ByteArrayInputStream(body, from, length);
        int size = length == 0
                ? 0
                : switch (column.getCodec()) {
                    case UNCOMPRESSED -> in.readNBytes(out, 0, out.length);
                    case GZIP -> new GZIPInputStream(in).readNBytes(out, 0, out.length);
                    case BROTLI -> new BrotliInputStream(in).readNBytes(out, 0, out.length);
                    case SNAPPY -> new SnappyJavaDecompressor().decompress(body, from, length, out, 0, out.length);
                    case ZSTD -> decompressZstd(body, from, out);
                    case LZ4_RAW -> new Lz4JavaDecompressor().decompress(body, from, length, out, 0, out.length);
                    default ->
                        throw new IOException("Parquet compressed with " + column.getCodec()
                                + " (expected Snappy, gzip, zstd, Brotli or LZ4_RAW)");
                };
        if (size != out.length) {
            throw new ProblemException(Problem.of("a damaged Parquet page").because("wrong size"));
        }
        return BytesInput.from(out);
    }

    /**
     * aircompressor refuses a window of over 8 MB, which levels from 20 declare. It decodes into the whole page and needs no
     * window, so the declaration is lowered (RFC 8878, section 3.1.1.1). zstd-jni would need its native library.
     */
    private static int decompressZstd(byte[] body, int from, byte[] out) {
        ByteBuffer frame = ByteBuffer.wrap(body).slice(from, body.length - from);
        if (frame.limit() > 5 && frame.getInt(0) == ZSTD_MAGIC && (frame.get(4) & ZSTD_SINGLE_SEGMENT) == 0) {
            frame.put(5, ZSTD_WINDOW_OF_8_MB);
        }
        return new ZstdJavaDecompressor().decompress(body, from, frame.limit(), out, 0, out.length);
    }

    private static Encoding encoding(org.apache.parquet.format.Encoding stored) {
        return Encoding.valueOf(stored.name());
    }
}
