package org.parasift.io.internal.stream;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdIOException;
import com.github.luben.zstd.ZstdInputStream;
import com.github.luben.zstd.ZstdOutputStream;
import com.github.luben.zstd.util.Native;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Opens the streams of zstd-jni, whose native library is loaded on first use. */
public final class Zstandard {
    /** Limits the window, and thus the decoder's memory, to 128 MB, as the {@code zstd} program does. */
    private static final int MAX_WINDOW_LOG = 27;

    private Zstandard() {}

    /** Compresses into one frame with a checksum. */
    public static OutputStream compress(OutputStream out) throws IOException {
        load();
        return new ZstdOutputStream(out).setChecksum(true);
    }

    /** Decompresses all frames of a stream. */
    static InputStream decompress(InputStream in) throws IOException {
        load();
        return new ZstdInputStream(new LastByteApart(in)).setLongMax(MAX_WINDOW_LOG);
    }

    /** Returns whether an error means that a frame exceeds the memory limit. */
    static boolean isWindowTooLarge(Exception error) {
        return error instanceof ZstdIOException zstd && zstd.getErrorCode() == Zstd.errFrameParameterWindowTooLarge();
    }

    /** Returns whether an error means that the input ends inside a frame. zstd-jni gives it the code of damaged data. */
    static boolean isTruncation(Exception error) {
        return error instanceof ZstdIOException && "Truncated source".equals(error.getMessage());
    }

    private static void load() throws IOException {
        try {
            Native.load();
        } catch (LinkageError e) {
            throw new IOException(
                    "the native zstd library cannot be loaded (expected a supported platform and a temporary folder"
                            + " that allows execution; set -DZstdTempFolder=DIR, or use gzip or xz)",
                    e);
        }
    }

    /**
     * Returns the last byte of each read separately. Spark supplies zstd-jni 1.5.7, which ends a truncated stream without
     * an error if a complete frame ended in its last read. Version 1.6.0 reports it.
     */
    private static final class LastByteApart extends BulkFilter {
        private int last = -1;

        LastByteApart(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            if (last >= 0) {
                into[from] = (byte) last;
                last = -1;
                return 1;
            }
            int read = in.read(into, from, length);
            if (read <= 1) {
                return read;
            }
            last = into[from + read - 1] & 0xFF;
            return read - 1;
        }
    }
}
