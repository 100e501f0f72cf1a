package org.parasift.io.internal.read;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.parasift.io.document.Format;
import org.parasift.io.internal.data.DataReaders;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.files.Partition;
import org.parasift.io.internal.files.Pipe;
import org.parasift.io.internal.files.ReadProgress;
import org.parasift.io.internal.markup.FieldMarkup;
import org.parasift.io.internal.objects.JsonReader;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.EncodedInput;
import org.parasift.io.internal.stream.LookAhead;
import org.parasift.io.internal.table.TableReader;

/** Selects the reader for a file. */
public final class DocumentReaders {
    private DocumentReaders() {}

    /** Detects the format of a stream from its first bytes, and closes it. */
    public static Format detect(InputStream raw, String name, ReadSettings options) throws IOException {
        try (InputStream content = Decompression.open(raw, name, options.largestRatio())) {
            return FormatDetector.detect(new LookAhead(content, FormatDetector.HEAD, true).head(), name, options);
        }
    }

    /**
     * Decompresses a stream, detects its format and opens the matching reader.
     *
     * @param blank the blank lines that ended the previous file
     * @param pipe whether the writer of the stream may wait for each answer
     */
    public static DocumentReader open(InputStream raw, String name, ReadSettings options, String blank, boolean pipe)
            throws IOException {
        return open(raw, new FolderFiles.Entry(name, ""), options, blank, pipe);
    }

    /** Opens a file whose folders may name partition columns. */
    public static DocumentReader open(
            InputStream raw, FolderFiles.Entry source, ReadSettings options, String blank, boolean pipe)
            throws IOException {
        String name = source.name();
        Partition partition = Partition.of(name, source.folder());
        InputStream content = Decompression.open(raw, name, options.largestRatio());
        LookAhead in = lookAhead(content, options);
        Format format = FormatDetector.detect(in.head(), name, options);

        EncodedInput encoding = EncodedInput.open(new ByteArrayInputStream(in.head()), options.encoding());
        // Decompressors and transcoders hold input of their own, so an empty pipe proves nothing about them.
        boolean uncompressed = content instanceof LookAhead;
        boolean direct = pipe && uncompressed && !encoding.isTranscoded();
        BooleanSupplier stalled = () -> direct && Pipe.isStalled(in);
        FieldMarkup markup = new FieldMarkup(options.markdown());
        RecordOptions how = markup.configure(options.ofRecords(InputFiles.shown(name), false));
        Function<DataReader, Records> records = reader -> new Records(
                reader.withBlankRows(options.blankRows()), markup, name, source.id(), partition, format, options);
        return switch (format) {
            case TEXT, HTML, XML, MHTML, DOCX -> new FileArticles(in, source, format, options);
            case LINES -> new Lines(LineBatches.over(in, name, options), source, options);
            case CSV, TSV -> records.apply(new TableReader(in, how, stalled));
            case JSONL ->
                records.apply(new JsonReader(in, how, blank)
                        .withBlankTexts(options.emptyRows())
                        .lookingAhead(!pipe, ReadProgress.isFile(name))
                        .interactive(stalled));
            case XLSX, PARQUET ->
                records.apply(DataReaders.openBinary(in, how, options.largestRatio(), partition.columns()));
            case WARC -> new WarcDocuments(in, source, options);
        };
    }

    /** Reads as much of the decompressed content as is needed to detect its format. */
    static LookAhead lookAhead(InputStream content, ReadSettings options) {
        return new LookAhead(
                content,
                FormatDetector.HEAD,
                head -> options.format().isPresent() || FormatDetector.isDecided(head, options));
    }
}
