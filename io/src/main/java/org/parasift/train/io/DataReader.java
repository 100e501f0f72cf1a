package org.parasift.train.io;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The records of one file, one after the other. Owned by one thread. */
public abstract class DataReader implements Closeable {
    final ByteWindow window;
    final RecordOptions options;
    final Notices notices = new Notices();
    final TextDecoder decoder;
    final WrittenText texts;
    final ArticleFields articles;

    /** Waits briefly for input, and returns true if none came. */
    BooleanSupplier stalled = () -> false;

    DataReader(ByteWindow window, RecordOptions options) {
        this.window = window;
        this.options = options;
        this.decoder = new TextDecoder(options.encoding().isEmpty(), options.lenient());
        this.texts = new WrittenText(options, notices);
        this.articles = new ArticleFields(options, notices);
    }

    /** The next record; null at the end. {@link MalformedDataException} if nothing can be read from here on. */
    public abstract @Nullable DataRecord next() throws IOException;

    /**
     * Makes the reader stop looking ahead when the writer of a pipe is waiting for an answer.
     *
     * @param isStalled waits briefly for more input, and returns true if none came
     * @return this reader
     */
    public DataReader interactive(BooleanSupplier isStalled) {
        this.stalled = isStalled;
        return this;
    }

    /**
     * Returns the charset of the last record in the input.
     *
     * @return the charset that reproduces the record's bytes
     */
    public Charset charset() {
        return window.input().charset();
    }

    /** Returns all columns of the last record, if it is a row of a table. */
    public Optional<TableRow> row() {
        return Optional.empty();
    }

    /** Returns the header, if the file is a table. */
    public Optional<TableRow.Header> header() {
        return Optional.empty();
    }

    /** How many malformed sequences have been replaced. */
    public long replaced() {
        return decoder.replaced();
    }

    /** What else the user should know so far. */
    public Notices notices() {
        return notices;
    }

    /** At the end: what stands after the last record. */
    public String rest() {
        return "";
    }

    /** Whether the records read so far are paragraphs of articles, else texts of their own. */
    public boolean inArticles() {
        return articles.inArticles();
    }

    @Override
    public void close() throws IOException {
        window.close();
    }
}
