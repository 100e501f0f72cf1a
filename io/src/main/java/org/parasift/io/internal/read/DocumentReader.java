package org.parasift.io.internal.read;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.document.Remainder;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.ids.IdQualifier;
import org.parasift.io.internal.markup.MarkupSource;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.stream.TextDecoder;

/** Reads the records of one file. A recoverable error becomes a failed record; any other is thrown. */
public abstract class DocumentReader implements Closeable {
    final String name;
    final ReadSettings options;

    /** Warnings for the user. */
    public final Notices notices;

    /** The number of malformed sequences replaced outside {@link #decoder}. */
    public long replaced;

    final TextDecoder decoder;
    private final Closeable source;

    private IdQualifier ids = IdQualifier.NONE;
    private String subfolder = "";

    /** Creates a reader that closes {@code source} at the end; {@code name} is the file name. */
    DocumentReader(Closeable source, String name, ReadSettings options, Notices notices) {
        this.source = source;
        this.name = name;
        this.options = options;
        this.notices = notices;
        this.decoder = new TextDecoder(options.encoding(), options.lenient());
    }

    /** Returns the next record, or null at the end. */
    public abstract @Nullable InputDocument next() throws IOException;

    /** Qualifies the ids that other records of the run have too. Call this before reading. */
    public void qualifyIds(IdQualifier run, String folderOfFile) {
        ids = run;
        subfolder = folderOfFile;
    }

    /**
     * Adds a record's position to its origin, and a qualified id if its own id needs one. Call this once for each record that has an id.
     *
     * @param position the id that the record would have without one of its own
     */
    final Origin identified(Origin origin, String own, String position) {
        Origin placed = origin.withPosition(position);
        return ids.qualify(own, position, subfolder)
                .map(placed::withQualifiedId)
                .orElse(placed);
    }

    /** Returns the origin of an article in this file that is not a JSON object. */
    Origin origin(Format format) {
        return new Origin(name, "", format, false, "");
    }

    /**
     * Decodes bytes as a {@link TextDecoder} does, and removes any byte order mark.
     *
     * @param where the location for messages
     * @throws InvalidInputException if the bytes are not text, unless the options are lenient
     */
    String decode(byte[] bytes, String where) {
        try {
            return decoder.decodeFile(bytes, options.encoding(), notices, where);
        } catch (MalformedDataException e) {
            throw InputFiles.invalid(where, e);
        }
    }

    /** Decodes a page or XML file, in the charset that the user gave, if any. */
    String markup(byte[] bytes) {
        return text(MarkupSource.decode(bytes, options.encoding()));
    }

    /**
     * Decodes the body of a response; {@code served} is the name of the charset in its header, if any. A crawl mixes charsets,
     * so the one that the user gave applies only to a response that cannot be read otherwise.
     */
    String response(byte[] bytes, String served) {
        MarkupSource source = MarkupSource.decode(bytes, Optional.empty(), served);
        return text(source.problem().isEmpty() ? source : MarkupSource.decode(bytes, options.encoding(), served));
    }

    /** Returns a decoded text. Throws {@link MalformedDataException} if its charset is unknown, unless the options are lenient. */
    String text(MarkupSource source) {
        if (source.problem().isPresent() && !options.lenient()) {
            throw source.problem().get();
        }
        replaced += source.replaced();
        return source.text();
    }

    /** Reads the rest of a record, up to the size limit. */
    static byte[] readAll(InputStream in, ReadSettings options) throws IOException {
        byte[] bytes = in.readNBytes((int) Math.min(Integer.MAX_VALUE - 8, options.largestRecord() + 1));
        if (bytes.length > options.largestRecord()) {
            throw new ProblemException(RecordOptions.tooLarge(options.largestRecord()));
        }
        return bytes;
    }

    /** Returns the number of malformed sequences replaced. */
    public long replaced() {
        return replaced + decoder.replaced();
    }

    /** Returns the header, if the file is a table. */
    public Optional<TableRow.Header> header() {
        return Optional.empty();
    }

    /** Returns what follows the last record, once the end has been reached. */
    public Remainder remainder() {
        return Remainder.NONE;
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
