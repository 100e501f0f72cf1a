package org.parasift.io.internal.columns;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.internal.data.DataReaders;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.files.FormatKind;
import org.parasift.io.internal.read.DocumentReaders;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.table.TableReader;

/**
 * A file of records that can be read several times. Its tests return false for an unreadable file, because the reading
 * that follows them reports why.
 *
 * @param name the file name for messages
 * @param encoding the charset, if the user gave one
 * @param json whether the file is JSON, or empty to detect it
 * @param largest the maximum size of a record in bytes
 */
public record TableSource(String name, Bytes bytes, Optional<Charset> encoding, Optional<Boolean> json, long largest) {
    /** The formats that have columns. */
    public static final Set<Format> FORMATS = FormatKind.formats(FormatKind.TABLE, FormatKind.JSON);

    /** The number of records that are searched for a field. */
    private static final int SEARCHED = 1000;

    private static final int FIRST_RECORDS = 50;

    /** The number of decompressed bytes that show what the columns hold. */
    public static final int HEAD = 1 << 20;

    /** The number of bytes that show whether a file {@linkplain #isBinary is binary}. */
    public static final int SIGNATURE = 1 << 13;

    /** Opens the file, which may be compressed, at its start. */
    public interface Bytes {
        InputStream open() throws IOException;
    }

    /** Takes a result from an open reader. */
    interface Reading<T> {
        T from(DataReader reader) throws IOException;
    }

    /** Returns whether a file with this beginning can be read only as a whole. */
    public static boolean isBinary(byte[] head) {
        return DataReaders.beginsParquet(head) || DataReaders.beginsXlsx(head);
    }

    /** Returns whether a command that also accepts plain text and pages reads the file as records with this text column. */
    boolean hasRecords(String textColumn) {
        if (json.isPresent()) {
            return true;
        }
        try (InputStream file = bytes.open()) {
            return FORMATS.contains(DocumentReaders.detect(file, name, ReadSettings.DEFAULT.withText(textColumn)));
        } catch (MalformedDataException | IOException e) {
            return false;
        }
    }

    /** Returns whether the file has all of these columns. A default name includes its alternatives. */
    public boolean has(Map<Field, String> columns) {
        return read(columns, reader -> hasRecordWith(reader, columns.keySet())).orElse(false);
    }

    /** Returns whether the reader finds sentences in the first records. */
    boolean yieldsProse(Map<Field, String> columns) {
        ColumnProfile texts = new ColumnProfile("");
        Reading<Boolean> sample = reader -> {
            for (int i = 0; i < FIRST_RECORDS; i++) {
                DataRecord record = next(reader);
                if (record == null) {
                    break;
                }
                texts.add(record.text(Field.TEXT));
            }
            return texts.isProse();
        };
        return read(columns, sample).orElse(false);
    }

    private static boolean hasRecordWith(DataReader reader, Set<Field> fields) throws IOException {
        if (reader instanceof TableReader table) {
            return fields.stream().allMatch(table::has);
        }
        for (int i = 0; i < SEARCHED; i++) {
            DataRecord record = reader.next();
            if (record == null || record.values().keySet().containsAll(fields)) {
                return record != null;
            }
        }
        return false;
    }

    /**
     * Returns whether the records can be read without the ones before them, or empty if there are none. They cannot if they are,
     * or may be, the paragraphs of articles.
     */
    public Optional<Boolean> hasSeparateTexts(ReadSettings options) {
        return read(options.withLenient(true).ofRecords(name, false), TableSource::areSeparate)
                .flatMap(answer -> answer);
    }

    private static Optional<Boolean> areSeparate(DataReader reader) throws IOException {
        int records = 0;
        try {
            while (!reader.isDecided() && reader.next() != null) {
                records++;
            }
        } catch (MalformedDataException e) {
            return Optional.of(!reader.isAmbiguous() && !reader.inArticles());
        }
        return records == 0 ? Optional.empty() : Optional.of(!reader.inArticles());
    }

    /** Reads the file leniently, as separate texts. Returns empty if it lacks a required column or cannot be read. */
    <T> Optional<T> read(Map<Field, String> columns, Reading<T> reading) {
        FieldNames fields = new FieldNames(columns);
        return read(
                new RecordOptions(name, fields, encoding, true, largest, UnaryOperator.identity(), true, 1), reading);
    }

    private <T> Optional<T> read(RecordOptions options, Reading<T> reading) {
        try (InputStream file = bytes.open();
                DataReader reader =
                        DataReaders.open(Decompression.open(file, name, Decompression.USUAL_RATIO), options, json)) {
            return Optional.of(reading.from(reader));
        } catch (MalformedDataException | IOException e) {
            return Optional.empty();
        }
    }

    /** Ends at the place from which a file cannot be read, because the rows before it still show the columns. */
    static @Nullable DataRecord next(DataReader reader) throws IOException {
        try {
            return reader.next();
        } catch (MalformedDataException e) {
            return null;
        }
    }
}
