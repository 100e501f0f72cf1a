package org.parasift.io.internal.read;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.files.ReadProgress;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.EncodedInput;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.Notices;

/**
 * Reads lines from files and standard input in batches of raw bytes, as a faster alternative to {@code Documents}. Files are opened
 * lazily, and a read error yields a failed batch. Not thread-safe.
 */
public final class LineBatches implements Closeable {
    private static final int SIZE = 1 << 18;

    /** Each line of a batch may get a result or a message, which needs more memory than a short line. */
    private static final int MAX_LINES = 1 << 14;

    /** More empty lines in a row end the file. They compress so well that a tiny file would keep a run busy for minutes. */
    private static final int MAX_BLANK_LINES = 100_000;

    private final Deque<String> names;
    private final ReadProgress share;
    private final ReadSettings options;
    private final InputStream standardInput;
    private final Notices notices = new Notices();
    private String name = "";
    private @Nullable EncodedInput in;
    private byte[] buffer = new byte[SIZE];
    private int held;
    private long line;
    private int blankLines;

    /** Creates a reader for files and {@value InputFiles#STANDARD_INPUT}, without opening any. */
    public LineBatches(List<String> names, ReadSettings options, InputStream standardInput) {
        this.names = new ArrayDeque<>(names);
        this.share = new ReadProgress(names);
        this.options = options;
        this.standardInput = standardInput;
    }

    /**
     * Consecutive complete lines. The last line of a file may lack a terminator.
     *
     * @param name the file name for messages
     * @param line the number of the first line, counted from 1; 0 if the whole file failed
     * @param bytes the lines with their terminators; must not be modified
     * @param failure the error if a line is too large or the file is unreadable; otherwise empty
     * @param largest the maximum line length in bytes
     * @param charset the charset from which the bytes were converted, if it is known
     */
    @SuppressWarnings("ArrayRecordComponent") // batches are not compared
    public record Batch(
            String name, long line, byte[] bytes, Optional<Problem> failure, long largest, Optional<Charset> charset) {}

    /** Reads the lines of an open stream. */
    static LineBatches over(InputStream open, String name, ReadSettings options) throws IOException {
        LineBatches batches = new LineBatches(List.of(), options, open);
        batches.name = name;
        batches.begin(open);
        return batches;
    }

    /** Returns the next batch, or null at the end. */
    public @Nullable Batch next() {
        while (true) {
            try {
                if (in == null && names.isEmpty()) {
                    return null;
                }
                Batch batch = read();
                if (batch != null) {
                    return batch;
                }
            } catch (IOException e) {
                held = 0;
                in = null;
                return failed(0, IoMessages.problemIn(InputFiles.shown(name), e));
            }
        }
    }

    private Batch failed(long number, Problem problem) {
        return new Batch(
                InputFiles.shown(name),
                number,
                new byte[0],
                Optional.of(problem),
                options.largestRecord(),
                Optional.empty());
    }

    /** Returns the bytes that the open file has for a line of the latest batch. */
    byte[] source(byte[] converted, boolean isFirst) {
        EncodedInput file = Objects.requireNonNull(in);
        String mark = isFirst && file.isMarked() ? "\uFEFF" : "";
        ByteArrayOutputStream source = new ByteArrayOutputStream();
        source.writeBytes(mark.getBytes(file.charset()));
        source.writeBytes(
                file.isTranscoded()
                        ? new String(converted, StandardCharsets.UTF_8).getBytes(file.charset())
                        : converted);
        return source.toByteArray();
    }

    /** Sets an action that runs on the reading thread whenever a pipe has no input ready. Call this before reading. */
    public void onIdle(Runnable action) {
        share.onIdle(action);
    }

    /** Returns whether the open input can be read without blocking. */
    public boolean isInputReady() {
        return share.isReady();
    }

    /** Returns the warnings so far. */
    public Notices notices() {
        return notices;
    }

    /** Returns the fraction of all input read, or a negative number if its size is unknown. */
    public double share() {
        return share.share();
    }

    /** Fills a batch from the open file or the next one. Returns null at the end of a file. */
    private @Nullable Batch read() throws IOException {
        EncodedInput open = in == null ? openNext() : in;
        while (true) {
            if (blankLines > MAX_BLANK_LINES) {
                in = null;
                open.close();
                Problem problem = Problem.of("more than " + MAX_BLANK_LINES + " blank lines in a row")
                        .endingFile();
                return failed(line + 1, problem.at(InputFiles.shown(name), line + 1));
            }
            boolean ended = fill(open);
            long first = line + 1;
            int end = countLines(ended);
            if (end > 0) {
                Batch batch = new Batch(
                        InputFiles.shown(name),
                        first,
                        Arrays.copyOf(buffer, end),
                        Optional.empty(),
                        options.largestRecord(),
                        open.knownCharset(options.encoding()));
                System.arraycopy(buffer, end, buffer, 0, held - end);
                held -= end;
                return batch;
            }
            if (ended) {
                in = null;
                open.close();
                return null;
            }
            if (buffer.length > options.largestRecord()) {
                return withoutLine(open);
            }
            buffer = Arrays.copyOf(buffer, 2 * buffer.length);
        }
    }

    /** Reads until the buffer is full, or holds a line and no more input is ready. Returns true at the end of the file. */
    private boolean fill(InputStream open) throws IOException {
        int scanned = 0;
        while (held < buffer.length) {
            while (scanned < held && buffer[scanned] != '\n') {
                scanned++;
            }
            if (scanned < held && open.available() == 0) {
                break;
            }
            int read = open.read(buffer, held, buffer.length - held);
            if (read < 0) {
                return true;
            }
            held += read;
        }
        return false;
    }

    /** Counts the lines of the next batch, and returns the index after them. */
    private int countLines(boolean ended) {
        long last = line + MAX_LINES;
        int end = 0;
        for (int i = 0; i < held; i++) {
            if (buffer[i] == '\n') {
                blankLines = i == end || (i == end + 1 && buffer[end] == '\r') ? blankLines + 1 : 0;
                end = i + 1;
                if (++line == last || blankLines > MAX_BLANK_LINES) {
                    return end;
                }
            }
        }
        return ended ? held : end;
    }

    /** Skips an oversized line that fills the buffer, and keeps what follows it. */
    private Batch withoutLine(InputStream open) throws IOException {
        line++;
        blankLines = 0;
        int end;
        do {
            held = open.readNBytes(buffer, 0, buffer.length);
            end = 0;
            while (end < held && buffer[end] != '\n') {
                end++;
            }
        } while (end == held && held == buffer.length);
        int next = Math.min(held, end + 1);
        System.arraycopy(buffer, next, buffer, 0, held - next);
        held -= next;
        return failed(line, RecordOptions.tooLarge(options.largestRecord()).at(InputFiles.shown(name), line));
    }

    private EncodedInput openNext() throws IOException {
        name = names.remove();
        line = 0;
        InputStream raw = InputFiles.open(name, standardInput);
        return begin(Decompression.open(share.counted(raw, name), name, options.largestRatio()));
    }

    private EncodedInput begin(InputStream open) throws IOException {
        in = EncodedInput.open(open, options.encoding());
        in.warnOfUtf8(notices, InputFiles.shown(name));
        held = 0;
        blankLines = 0;
        return in;
    }

    @Override
    public void close() throws IOException {
        names.clear();
        if (in != null) {
            in.close();
        }
    }
}
