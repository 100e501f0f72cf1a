package org.parasift.io.internal.output;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/** Identifies the content of a file by its length and CRC, such as {@code 512:9a3e01c4}. */
public final class FileChecksum {
    private static final String NO_FILE = "-";

    private FileChecksum() {}

    /** Returns the length and CRC of some content. */
    public static String of(byte[] content) {
        CRC32C sum = new CRC32C();
        sum.update(content);
        return content.length + ":" + Long.toHexString(sum.getValue());
    }

    /** Returns the length and CRC of a file's content, or a dash if there is no such file. */
    public static String of(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return NO_FILE;
        }
        CRC32C sum = new CRC32C();
        try (InputStream in = new CheckedInputStream(Files.newInputStream(file), sum)) {
            return in.transferTo(OutputStream.nullOutputStream()) + ":" + Long.toHexString(sum.getValue());
        }
    }
}
