package org.parasift.io.internal.record;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.field.WrittenText;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.stream.TextDecoder;

/** Reads the records of one file in order. Not thread-safe. */
public abstract class DataReader implements Closeable {
    protected final ByteWindow window;
    protected final RecordOptions options;
    protected final Notices notices;
    protected final TextDecoder decoder;
    protected final WrittenText texts;
    protected final ArticleFields articles;

    /** Waits briefly for input, and returns true if none came. */
    protected BooleanSupplier stalled = () -> false;

    protected boolean blankRows;

    protected DataReader(ByteWindow window, RecordOptions options) {
        this(window, options, new Notices());
    }

    protected DataReader(ByteWindow window, RecordOptions options, Notices notices) {
        this.notices = notices;
        this.window = window;
        this.options = options;
        this.decoder = TextDecoder.of(window, options.encoding(), options.lenient());
        window.input().warnOfUtf8(notices, options.name());
        this.texts = new WrittenText(options, notices);
        this.articles = new ArticleFields(options, notices);
    }

    /**
     * Returns the next record, or null at the end.
     *
     * @throws MalformedDataException if the rest of the file cannot be read
     */
    public abstract @Nullable DataRecord next() throws IOException;

    /**
     * Makes this reader stop looking ahead when the writer of a pipe is waiting for an answer.
     *
     * @param isStalled waits briefly for more input, and returns true if none came
     */
    public DataReader interactive(BooleanSupplier isStalled) {
        this.stalled = isStalled;
        return this;
    }

    /** Returns whether no more input is ready, and no complete line of data follows an index of the window. */
    protected boolean isIdle(int from) {
        try {
            if (window.ended() || window.input().available() > 0) {
                return false;
            }
        } catch (IOException e) {
            return false; // the next read reports it
        }
        boolean hasData = false;
        for (int i = from; i < window.end(); i++) {
            byte next = window.bytes()[i];
            if (hasData && next == '\n') {
                return false;
            }
            hasData |= " \t\r\n,]}".indexOf(next) < 0;
        }
        return true;
    }

    /** Returns the charset that reproduces the bytes of the last record. */
    public Charset charset() {
        return window.input().charset();
    }

    /** Locates a line of the last record for messages: the file, the sheet unless it is the first, and the line. */
    public Phrase place(long line) {
        return options.place(line);
    }

    /** Decodes the window up to an index; {@code offset} and {@code line} locate its start for messages. */
    protected String decode(int end, long offset, long line) {
        try {
            return decoder.decode(window.bytes(), window.start(), end, offset);
        } catch (MalformedDataException e) {
            throw new MalformedDataException(line + e.line() - 1, e.problem());
        }
    }

    /** {@return the header, if the file is a table} */
    public Optional<TableRow.Header> header() {
        return Optional.empty();
    }

    /** {@return the number of malformed byte sequences replaced so far} */
    public long replaced() {
        return decoder.replaced();
    }

    /** {@return the warnings so far} */
    public Notices notices() {
        return notices;
    }

    /** {@return the text after the last record, once the end has been reached} */
    public String rest() {
        return "";
    }

    /** {@return the {@link #rest} of a CSV or TSV file, as the lines before a row that it lacks} */
    public Optional<RowExcerpt> restOfTable() {
        return Optional.empty();
    }

    /** {@return whether the records read so far are paragraphs of articles rather than separate texts} */
    public boolean inArticles() {
        return articles().inArticles();
    }

    /** {@return whether no later record can change {@link #inArticles}, or show that it is ambiguous} */
    public boolean isDecided() {
        return articles().isDecided();
    }

    /** {@return whether reading has failed because the records may or may not be paragraphs} */
    public boolean isAmbiguous() {
        return articles().isAmbiguous();
    }

    /** {@return why the records may or may not be paragraphs, once that is decided, even if they are not refused} */
    public Optional<Ambiguity> ambiguity() {
        return articles().ambiguity();
    }

    /** Returns the decision for the table that is being read. */
    protected ArticleFields articles() {
        return articles;
    }

    @Override
    public void close() throws IOException {
        window.close();
    }

    /** Sets whether a table row without any value is a record. Blank lines after the last row never are. */
    public DataReader withBlankRows(boolean kept) {
        blankRows = kept;
        return this;
    }

    /** Creates the record of a table row that has no values. */
    protected static DataRecord blankRow(TableRow.Header header, long number, long line) {
        TableRow row = new TableRow(header, Collections.nCopies(header.names().size(), ""), List.of());
        return new DataRecord(line, number, Map.of(Field.TEXT, ""), Optional.empty(), row);
    }
}
