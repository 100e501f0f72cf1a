package org.parasift.classify.internal.parts.template;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.parts.template.ArticleLines.Line;

/**
 * Stores the lines of a corpus in partitions by key. Each partition has one block in memory, and its full blocks are in a
 * temporary file, which a small corpus never needs. Owned by one thread.
 */
final class LinePartitions implements Closeable {
    static final int COUNT = 512;

    private static final int RECORD_BYTES = 23;
    private static final int BLOCK_RECORDS = 1024;
    private static final int BLOCK_BYTES = BLOCK_RECORDS * RECORD_BYTES;
    private static final Match[] MATCHES = Match.values();

    private final List<Partition> partitions = new ArrayList<>();
    private final ByteBuffer readBuffer = ByteBuffer.allocate(BLOCK_BYTES);
    private @Nullable FileChannel file;
    private long fileSize;

    /** Receives a line and the number of its article. */
    interface Visitor {
        void visit(int article, Line line);
    }

    private static final class Partition {
        private final List<Long> blockOffsets = new ArrayList<>();
        private ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES / 64);
    }

    LinePartitions() {
        for (int i = 0; i < COUNT; i++) {
            partitions.add(new Partition());
        }
    }

    void add(int article, Line line) throws IOException {
        Partition partition = partitions.get((int) (line.key() >>> 32) & (COUNT - 1));
        if (partition.block.position() == BLOCK_BYTES) {
            spill(partition);
        } else if (!partition.block.hasRemaining()) {
            partition.block =
                    ByteBuffer.allocate(2 * partition.block.capacity()).put(partition.block.flip());
        }
        partition
                .block
                .putLong(line.key())
                .putInt(article)
                .put((byte) line.match().ordinal())
                .putInt(line.variant())
                .putInt(line.length())
                .putShort((short) line.position());
    }

    /** Returns the key of every line in a partition. */
    long[] keys(int index) throws IOException {
        Partition partition = partitions.get(index);
        int records = partition.blockOffsets.size() * BLOCK_RECORDS + partition.block.position() / RECORD_BYTES;
        long[] keys = new long[records];
        int[] filled = {0};
        forEachBlock(partition, block -> {
            for (int at = 0; at < block.limit(); at += RECORD_BYTES) {
                keys[filled[0]++] = block.getLong(at);
            }
        });
        return keys;
    }

    void forEach(int index, Visitor visitor) throws IOException {
        forEachBlock(partitions.get(index), block -> {
            while (block.hasRemaining()) {
                long key = block.getLong();
                int article = block.getInt();
                Match match = MATCHES[block.get()];
                visitor.visit(article, new Line(key, match, block.getInt(), block.getInt(), block.getShort()));
            }
        });
    }

    private void forEachBlock(Partition partition, Consumer<ByteBuffer> action) throws IOException {
        for (long offset : partition.blockOffsets) {
            readBuffer.clear();
            while (readBuffer.hasRemaining()) {
                if (file().read(readBuffer, offset + readBuffer.position()) < 0) {
                    throw new EOFException("the temporary file of line counts is truncated");
                }
            }
            action.accept(readBuffer.flip());
        }
        action.accept(partition.block.duplicate().flip());
    }

    private void spill(Partition partition) throws IOException {
        partition.blockOffsets.add(fileSize);
        partition.block.flip();
        try {
            while (partition.block.hasRemaining()) {
                fileSize += file().write(partition.block, fileSize);
            }
        } catch (IOException e) {
            String folder = System.getProperty("java.io.tmpdir");
            throw new IOException(
                    folder + ": cannot write the line counts (" + e.getMessage()
                            + "); select another temporary folder with -Djava.io.tmpdir",
                    e);
        }
        partition.block.clear();
    }

    private FileChannel file() throws IOException {
        if (file == null) {
            Path path = Files.createTempFile("parasift-lines", ".tmp");
            file = FileChannel.open(path, READ, WRITE, DELETE_ON_CLOSE);
        }
        return file;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
