package org.parasift.io.internal.output;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.parasift.classify.internal.file.DirectOutput;

/**
 * Buffers records and writes only whole ones, so that the output ends with the end of a record even if the program is
 * interrupted: {@link #end} waits for a write that is under way.
 */
public final class RecordOutput {
    private static final int ENOUGH = 1 << 16;

    private final OutputStream stream;
    private final String name;
    private final ByteArrayOutputStream gathered = new ByteArrayOutputStream(ENOUGH);
    private long accepted;
    private boolean lineOpen;
    private boolean ended;
    private boolean needsReader;

    public RecordOutput(OutputStream stream, String name) {
        this.stream = stream;
        this.name = name;
    }

    /** Signals a closed pipe, which is not an error if the command has no other output. */
    public static final class ClosedPipeException extends IOException {
        private static final long serialVersionUID = 1L;

        ClosedPipeException(IOException cause) {
            super("closed pipe", cause);
        }
    }

    /** Makes a closed pipe an error like any other, because ending the run early would leave another output unfinished. */
    public synchronized void failOnClosedPipe() {
        needsReader = true;
    }

    /** Writes a record, or several whole ones. */
    public synchronized void write(byte[] record) throws IOException {
        gathered.writeBytes(record);
        accepted += record.length;
        lineOpen = record.length == 0 ? lineOpen : record[record.length - 1] != '\n';
        if (gathered.size() >= ENOUGH) {
            flush();
        }
    }

    /** Writes text that is a whole record. */
    public void write(CharSequence record) throws IOException {
        write(record.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the bytes written so far, including those still buffered. */
    synchronized long accepted() {
        return accepted;
    }

    /** Returns whether the output so far ends in mid-line. */
    synchronized boolean lineOpen() {
        return lineOpen;
    }

    public synchronized void flush() throws IOException {
        if (ended) {
            gathered.reset();
            return;
        }
        try {
            gathered.writeTo(stream);
            gathered.reset();
            stream.flush();
        } catch (IOException e) {
            ended = true;
            if (isClosedPipe(e)) {
                throw needsReader
                        ? new IOException(name + ": the pipe was closed, so the other outputs are unfinished", e)
                        : new ClosedPipeException(e);
            }
            throw new IOException(name + ": " + e.getMessage(), e);
        }
    }

    /** Waits until what has been flushed is on disk, or has been read from a pipe. */
    public void awaitDelivery() throws IOException {
        awaitDelivery(stream, name);
    }

    static void awaitDelivery(OutputStream stream, String name) throws IOException {
        try {
            if (stream instanceof DirectOutput direct) {
                direct.awaitDelivery();
            }
        } catch (IOException e) {
            throw new IOException(name + ": " + e.getMessage() + "; no file was replaced", e);
        }
    }

    /** Flushes at JVM shutdown and refuses further records. Returns whether everything reached the stream. */
    public synchronized boolean end() {
        boolean whole = !ended;
        try {
            flush();
        } catch (IOException e) {
            // The error cannot be reported during shutdown.
            whole = false;
        }
        ended = true;
        return whole;
    }

    private static boolean isClosedPipe(IOException e) {
        String message = String.valueOf(e.getMessage());
        return message.contains("Broken pipe")
                || message.contains("pipe is being closed")
                || message.contains("Pipe closed");
    }
}
