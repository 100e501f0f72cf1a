package org.parasift.io.internal.read;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Document;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.markup.MarkupSource;
import org.parasift.train.io.MalformedDataException;
import org.parasift.train.io.Notices;
import org.parasift.train.io.RecordOptions;
import org.parasift.train.io.TableRow;
import org.parasift.train.io.TextDecoder;

/** The records of one file. A failure that the file survives is a record; one that ends it is thrown. */
public abstract class DocumentReader implements Closeable {
    final String name;
    final ReadOptions options;

    /** What else the user should know. */
    public final Notices notices;

    /** Malformed sequences that others than {@link #decoder} have replaced. */
    public long replaced;

    final TextDecoder decoder;
    private final Closeable source;

    /** Reads from {@code source}, which is closed at the end; {@code name} is that of the file. */
    DocumentReader(Closeable source, String name, ReadOptions options, Notices notices) {
        this.source = source;
        this.name = name;
        this.options = options;
        this.notices = notices;
        this.decoder = new TextDecoder(options.encoding().isEmpty(), options.lenient());
    }

    /** The next record; null at the end. */
    public abstract @Nullable Document next() throws IOException;

    /** Where an article of this file comes from, if it is no line of JSON. */
    Document.Origin origin(Format format) {
        return new Document.Origin(name, "", format, false, "", Optional.empty());
    }

    /**
     * Text out of bytes, in whatever character set {@link TextDecoder} finds it, without a byte order mark.
     *
     * @param where what messages call them
     * @throws InvalidInputException if they are not text and the options are not lenient; it names the byte
     */
    String decode(byte[] bytes, String where) {
        try {
            String text = decoder.decodeFile(bytes, options.encoding());
            if (decoder.guessed()) {
                notices.add(TextDecoder.GUESSED, where);
            }
            return text;
        } catch (MalformedDataException e) {
            throw InvalidInputException.in(where, e);
        }
    }

    /** The characters of a page or an XML file; {@code served} is the set that the server or the user says they are in. */
    String markup(byte[] bytes, Optional<Charset> served) {
        MarkupSource source = MarkupSource.decode(bytes, served);
        replaced += source.replaced();
        return source.text();
    }

    /** Reads the rest of a record, up to the size limit. */
    static byte[] readAll(InputStream in, ReadOptions options) throws IOException {
        byte[] bytes = in.readNBytes((int) Math.min(Integer.MAX_VALUE - 8, options.largestRecord() + 1));
        if (bytes.length > options.largestRecord()) {
            throw new IOException(RecordOptions.tooLarge(options.largestRecord()));
        }
        return bytes;
    }

    /** How many malformed sequences have been replaced. */
    public long replaced() {
        return replaced + decoder.replaced();
    }

    /** Returns the header, if the file is a table. */
    public Optional<TableRow.Header> header() {
        return Optional.empty();
    }

    /** At the end: blank lines after the last record, as they stand in the file. */
    public String blank() {
        return "";
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
