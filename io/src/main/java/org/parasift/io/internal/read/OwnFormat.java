package org.parasift.io.internal.read;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.FormatKind;
import org.parasift.io.internal.record.JsonExcerpt;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.MalformedDataException;

/** Finds the output format that keeps the form of an input: a table, JSON, or plain text for everything else. */
public final class OwnFormat {
    private OwnFormat() {}

    /**
     * Examines the start of an input, and rewinds it. From a pipe, this needs no more than the first record does.
     *
     * @return empty if the input is empty, or cannot be read; its reader reports that
     */
    public static Optional<OutputFormat> of(BufferedInputStream raw, String name, ReadSettings options)
            throws IOException {
        raw.mark(Integer.MAX_VALUE);
        try {
            byte[] head = DocumentReaders.lookAhead(decompressed(raw, name, options), options)
                    .head();
            if (head.length == 0) {
                return Optional.empty();
            }
            Format format = FormatDetector.detect(head, name, options);
            raw.reset();
            return Optional.of(
                    switch (FormatKind.of(format)) {
                        case TABLE -> format == Format.TSV ? OutputFormat.TSV : OutputFormat.CSV;
                        case JSON ->
                            FormatDetector.start(head).startsWith("[") || isWrapped(raw, name, options)
                                    ? OutputFormat.JSON
                                    : OutputFormat.JSONL;
                        case LINES, DOCUMENTS -> OutputFormat.TEXT;
                    });
        } catch (IOException | UncheckedIOException | InvalidInputException | MalformedDataException e) {
            return Optional.empty();
        } finally {
            raw.reset();
            raw.mark(0); // lets the stream discard what is read from now on
        }
    }

    private static InputStream decompressed(InputStream raw, String name, ReadSettings options) throws IOException {
        return Decompression.open(raw, name, options.largestRatio());
    }

    /** Returns whether the first record is inside a wrapper that is not a line of JSON Lines. The reader stays open, because it would close the input. */
    private static boolean isWrapped(InputStream raw, String name, ReadSettings options) {
        try {
            InputDocument first = DocumentReaders.open(raw, name, options.withArticle(""), "", true)
                    .next();
            return first instanceof InputDocument.Text text
                    && text.origin()
                            .json()
                            .filter(json -> json.excerpt().layout() != JsonExcerpt.Layout.WRAPPER_LINES)
                            .filter(json -> json.tableRow().isPresent()
                                    || json.excerpt().before().contains("{"))
                            .isPresent();
        } catch (IOException | UncheckedIOException | InvalidInputException | MalformedDataException e) {
            return false;
        }
    }
}
