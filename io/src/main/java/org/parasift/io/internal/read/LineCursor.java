package org.parasift.io.internal.read;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.TextDecoder;
import org.parasift.text.ParagraphSplitter;

/** Iterates over the lines of a batch. Not thread-safe. */
public final class LineCursor {
    private final LineBatches.Batch batch;
    private final TextDecoder decoder;
    private long line;
    private int start;
    private int end;
    private int next;
    private boolean plain;

    /** Creates a cursor before the first line. If it is {@code lenient}, it replaces malformed bytes. */
    public LineCursor(LineBatches.Batch batch, boolean lenient) {
        this.batch = batch;
        this.decoder = new TextDecoder(batch.charset(), lenient);
        this.line = batch.line() - 1;
    }

    /** Advances to the next line, and returns false if there is none. */
    public boolean advance() {
        byte[] bytes = batch.bytes();
        if (next == bytes.length) {
            return false;
        }
        line++;
        start = next;
        end = start;
        // Becomes negative if any byte is non-ASCII or NUL, which requires full decoding.
        int odd = 0;
        while (end < bytes.length && bytes[end] != '\n') {
            odd |= bytes[end] | (bytes[end] - 1);
            end++;
        }
        plain = odd >= 0;
        next = Math.min(bytes.length, end + 1);
        if (end > start && bytes[end - 1] == '\r') {
            end--;
        }
        return true;
    }

    /** Returns the line number in the file, counted from 1. */
    public long line() {
        return line;
    }

    /** Returns the file and the line number, for a message. */
    public Phrase place() {
        return Phrase.line(batch.name(), line);
    }

    /** Returns the number of malformed sequences replaced. */
    public long replaced() {
        return decoder.replaced();
    }

    /** Returns the line with its terminator. */
    byte[] bytes() {
        return Arrays.copyOfRange(batch.bytes(), start, next);
    }

    /** Returns the trimmed line. Throws {@link InvalidInputException} if it is too large or not text. */
    public String text() {
        if (end - start > batch.largest()) {
            throw InputFiles.invalid(
                    batch.name(), new MalformedDataException(line, RecordOptions.tooLarge(batch.largest())));
        }
        String decoded;
        if (plain) {
            decoded = new String(batch.bytes(), start, end - start, StandardCharsets.ISO_8859_1);
        } else {
            try {
                decoded = decoder.decode(batch.bytes(), start, end, 0);
            } catch (MalformedDataException e) {
                throw InputFiles.invalid(batch.name(), new MalformedDataException(line, e.problem()));
            }
        }
        // Files that were joined have a byte order mark each.
        return ParagraphSplitter.trim(decoded.startsWith("\uFEFF") ? decoded.substring(1) : decoded);
    }
}
