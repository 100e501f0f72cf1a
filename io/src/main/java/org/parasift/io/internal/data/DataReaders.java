package org.parasift.io.internal.data;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.binary.RowSource;
import org.parasift.io.internal.fasttext.FastTextLine;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.objects.JsonReader;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.EncodedInput;
import org.parasift.io.internal.stream.LookAhead;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.UnsupportedFormat;
import org.parasift.io.internal.table.BinaryTableReader;
import org.parasift.io.internal.table.TableReader;
import org.parasift.io.internal.table.TypedRows;

/** Selects the reader for a stream of records. */
public final class DataReaders {
    private static final int HEAD = 1 << 13;

    private static final Pattern PAGES = Pattern.compile("\\s*<[!?a-zA-Z]|WARC/|filedesc:");

    /** Matches an object or an array of objects, after any comments or Markdown code fence. */
    private static final Pattern JSON = Pattern.compile(
            "\\s*+(?:(?:#|//|```)[^\\r\\n]*+[\\r\\n]\\s*+)*+(?:\\[\\s*+)*+\\{\\s*+(?:\"[^\"]*+\"\\s*+:|\\})");

    private DataReaders() {}

    /** Returns whether a file with this beginning contains JSON objects. */
    public static boolean beginsJson(String start) {
        return JSON.matcher(start).lookingAt();
    }

    /** Returns whether a file with this beginning is Parquet. */
    public static boolean beginsParquet(byte[] head) {
        return EncodedInput.begins(head, 'P', 'A', 'R', '1');
    }

    /** Returns whether a file with this beginning is an Excel workbook. */
    public static boolean beginsXlsx(byte[] head) {
        return EncodedInput.begins(head, 'P', 'K', 3, 4)
                && new String(head, StandardCharsets.ISO_8859_1).contains("xl/");
    }

    /** Reads rows of any format as a table: it finds their header, chooses the fields and recognizes paragraph rows. */
    public static DataReader open(RowSource rows, RecordOptions options) throws IOException {
        return new BinaryTableReader(new TypedRows(rows), options);
    }

    /** Opens a Parquet file or Excel workbook that may expand to {@code ratio} times its size. */
    public static DataReader openBinary(LookAhead in, RecordOptions options, int ratio) throws IOException {
        return openBinary(in, options, ratio, Map.of());
    }

    /** Opens a Parquet file or Excel workbook, and adds the columns of its {@code partition} to Parquet rows. */
    public static DataReader openBinary(
            LookAhead in, RecordOptions options, int ratio, Map<String, @Nullable String> partition)
            throws IOException {
        TypedRows rows = new TypedRows(in, options, ratio, partition);
        try {
            if (!rows.hasNestedText(options.fields())) {
                return new BinaryTableReader(rows, options);
            }
            InputStream lines = rows.jsonLines(options.largest());
            ByteWindow window = new ByteWindow(lines, Optional.of(StandardCharsets.UTF_8));
            return new JsonReader(window, options, "").withBlankTexts(true);
        } catch (IOException | RuntimeException e) {
            rows.close();
            throw e;
        }
    }

    /**
     * Detects the format of a decompressed stream and opens it. If labels are requested, fastText files and Label
     * Studio exports are recognized too.
     *
     * @param json whether the stream is JSON, or empty to detect it
     * @throws MalformedDataException if a table has no header, or the format has no records
     */
    public static DataReader open(InputStream in, RecordOptions options, Optional<Boolean> json) throws IOException {
        LookAhead ahead = new LookAhead(in, HEAD, true);
        if (beginsParquet(ahead.head()) || beginsXlsx(ahead.head())) {
            return openBinary(ahead, options, Decompression.USUAL_RATIO);
        }
        ByteWindow window = new ByteWindow(ahead, options.encoding());
        while (window.size() < HEAD && window.fill()) {}
        String head = window.raw(window.start(), window.start() + Math.min(HEAD, window.size()));
        UnsupportedFormat.refuse(head.getBytes(StandardCharsets.ISO_8859_1));
        String text = head.stripLeading();
        boolean labelled = options.fields().isWanted(Field.LABEL);
        if (labelled) {
            UnsupportedFormat.refuseToolkitData(options.name(), head);
        }
        // A value of a table without a header may begin like any other format.
        if (options.fields().isNumbered() && !json.orElseGet(() -> beginsJson(text))) {
            return new TableReader(window, options, () -> false);
        }
        boolean mayBeFastText = labelled && !json.orElseGet(() -> beginsJson(text));
        if (mayBeFastText && text.lines().limit(1).anyMatch(FastTextLine::hasLabel)) {
            return new FastTextReader(window, options, head);
        }
        if (PAGES.matcher(head).lookingAt()) {
            throw new MalformedDataException(0, "a page, XML or a crawl", "a table or JSON, which have labels");
        }
        if (json.orElseGet(() -> text.startsWith("{") || text.startsWith("[") || beginsJson(text))) {
            return labelled && LabelStudioReader.matches(window)
                    ? new LabelStudioReader(window, options)
                    : new JsonReader(window, options, "");
        }
        try {
            return new TableReader(window, options, () -> false);
        } catch (MalformedDataException noHeader) {
            // A fastText file may begin with a line that has no label.
            if (mayBeFastText
                    && text.lines()
                            .skip(1)
                            .filter(line -> !line.isBlank())
                            .limit(5)
                            .anyMatch(FastTextReader::beginsWithLabel)) {
                return new FastTextReader(window, options, head);
            }
            throw noHeader;
        }
    }
}
