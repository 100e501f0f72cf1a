package org.parasift.classify.internal.file;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** An unbuffered output to a pipe, a device or a descriptor, which can find out whether its content has arrived. */
public class DirectOutput extends FilterOutputStream {
    /** How long the reader of a pipe may pause. Only a further write could tell a slow reader from one that has ended. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final long POLL_NANOS = 2_000_000;

    /** {@code S_IFMT} and {@code S_IFIFO} of POSIX. */
    private static final int FILE_TYPE = 0xF000;

    private static final int PIPE = 0x1000;

    private final Path name;

    /** Wraps a stream that writes to what the name leads to. */
    protected DirectOutput(OutputStream stream, Path name) {
        super(stream);
        this.name = name;
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        out.write(bytes, from, length);
    }

    /**
     * Waits until the content is on disk if the output is a file, or until it has been read if the output is a pipe. A successful
     * write proves neither, because the system buffers it.
     *
     * @throws IOException if the file cannot be flushed, or the pipe's reader has stopped reading
     */
    public final void awaitDelivery() throws IOException {
        awaitDelivery(PATIENCE);
    }

    final void awaitDelivery(Duration patience) throws IOException {
        if (!(out instanceof FileOutputStream file)) {
            return;
        }
        if (Files.isRegularFile(name)) {
            file.getFD().sync();
        } else if (isPipe()) {
            awaitReader(file.getFD(), patience);
        }
    }

    private boolean isPipe() throws IOException {
        return name.getFileSystem().supportedFileAttributeViews().contains("unix")
                && Files.exists(name)
                && ((Integer) Files.getAttribute(name, "unix:mode") & FILE_TYPE) == PIPE;
    }

    private static void awaitReader(FileDescriptor pipe, Duration patience) throws IOException {
        // Linux counts the unread bytes at either end of a pipe. Closing this view would close the output.
        FileInputStream view = new FileInputStream(pipe);
        int before = 0;
        long lastRead = System.nanoTime();
        for (int unread = view.available(); unread > 0; unread = view.available()) {
            if (unread != before) {
                before = unread;
                lastRead = System.nanoTime();
            } else if (System.nanoTime() - lastRead > patience.toNanos()) {
                throw new IOException("the pipe was not read to the end");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
