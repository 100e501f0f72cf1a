package org.parasift.io.internal.read;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BooleanSupplier;
import org.parasift.io.document.Format;
import org.parasift.io.document.ReadOptions;
import org.parasift.train.io.DataReaders;
import org.parasift.train.io.Decompression;
import org.parasift.train.io.EncodedInput;
import org.parasift.train.io.JsonReader;
import org.parasift.train.io.LookAhead;
import org.parasift.train.io.TableReader;

/** Selects the reader for a file. */
public final class DocumentReaders {
    private DocumentReaders() {}

    /**
     * Decompresses a stream, detects its format and opens the matching reader.
     *
     * @param blank the blank lines that ended the previous file
     * @param pipe whether the writer of the stream may wait for each answer
     */
    public static DocumentReader open(InputStream raw, String name, ReadOptions options, String blank, boolean pipe)
            throws IOException {
        InputStream content = Decompression.open(raw, name, options.largestRatio());
        LookAhead in = new LookAhead(
                content,
                FormatDetector.HEAD,
                head -> options.format().isPresent() || FormatDetector.isDecided(head, options));
        Format format = FormatDetector.detect(in.head(), name, options);
        String shown = InputFiles.shown(name);
        EncodedInput encoding = EncodedInput.open(new ByteArrayInputStream(in.head()), options.encoding());
        // Decompressors and transcoders hold input of their own, so an empty pipe proves nothing about them.
        boolean direct = pipe && content instanceof LookAhead && !encoding.isTranscoded();
        BooleanSupplier stalled = () -> direct && Pipe.isStalled(in);
        return switch (format) {
            case TEXT, HTML, XML -> new FileArticles(in, name, format, options);
            case MHTML -> new WholeFile(in, name, format, options);
            case CSV, TSV ->
                new Records(
                        new TableReader(in, options.ofRecords(shown, false)).interactive(stalled),
                        name,
                        format,
                        options);
            case LINES -> new Lines(LineBatches.over(in, name, options), name, options);
            case JSONL ->
                new Records(
                        new JsonReader(in, options.ofRecords(shown, !options.joined()), blank)
                                .withBlankTexts(options.emptyRows())
                                .interactive(stalled),
                        name,
                        format,
                        options);
            case XLSX, PARQUET ->
                new Records(
                        DataReaders.openBinary(in, options.ofRecords(shown, false), options.largestRatio()),
                        name,
                        format,
                        options);
            case WARC -> new WarcDocuments(in, name, options);
        };
    }
}
