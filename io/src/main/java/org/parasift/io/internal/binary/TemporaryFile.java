package org.parasift.io.internal.binary;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;

/** Creates and reads the temporary files that binary tables need for random access. */
public final class TemporaryFile {
    /** A channel copies each read through a native buffer of the same size. */
    private static final int MAX_READ = 1 << 20;

    private TemporaryFile() {}

    /** Opens an empty file. The operating system removes it when the channel is closed or the process is killed. */
    public static FileChannel open() throws IOException {
        return FileChannel.open(Files.createTempFile("parasift", ".table"), READ, WRITE, DELETE_ON_CLOSE);
    }

    static byte[] read(FileChannel file, long position, int length) throws IOException {
        byte[] bytes = new byte[length];
        for (int done = 0; done < length; ) {
            int read = file.read(ByteBuffer.wrap(bytes, done, Math.min(MAX_READ, length - done)), position + done);
            if (read < 0) {
                throw new EOFException("a truncated file");
            }
            done += read;
        }
        return bytes;
    }
}
