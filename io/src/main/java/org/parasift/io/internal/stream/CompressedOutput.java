package org.parasift.io.internal.stream;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/**
 * Compresses a file in independent blocks: gzip members, zstd frames or xz streams. Decompressors read their concatenation as one
 * file, so an interrupted run can append to a file that was truncated after any block. Not thread-safe.
 */
public final class CompressedOutput extends OutputStream {
    private final OutputStream file;
    private final Codec codec;
    private final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    private @Nullable OutputStream block;
    private long written;

    private interface Codec {
        OutputStream open(OutputStream out) throws IOException;
    }

    private CompressedOutput(OutputStream file, Codec codec) {
        this.file = file;
        this.codec = codec;
    }

    /** Wraps a file's stream if its name ends in {@code .gz}, {@code .zst} or {@code .xz}. */
    public static Optional<CompressedOutput> of(String name, OutputStream file) {
        return switch (name.substring(Math.max(0, name.lastIndexOf('.'))).toLowerCase(Locale.ROOT)) {
            case ".gz" -> Optional.of(new CompressedOutput(file, out -> new GZIPOutputStream(out, 1 << 16)));
            case ".zst" -> Optional.of(new CompressedOutput(file, Zstandard::compress));
            case ".xz" -> Optional.of(new CompressedOutput(file, out -> new XZOutputStream(out, new LZMA2Options(1))));
            default -> Optional.empty();
        };
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        if (length > 0) {
            block = block == null ? codec.open(compressed) : block;
            block.write(bytes, from, length);
            drain();
        }
    }

    /** Completes the current block and returns the number of compressed bytes written so far. */
    public long endBlock() throws IOException {
        if (block != null) {
            block.close();
            block = null;
            drain();
        }
        return written;
    }

    /** Writes a block without content, because a file of zero bytes is not a valid compressed file. */
    public void writeEmptyBlock() throws IOException {
        codec.open(compressed).close();
        drain();
    }

    private void drain() throws IOException {
        written += compressed.size();
        compressed.writeTo(file);
        compressed.reset();
    }
}
