package org.parasift.io.internal.job;

import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.binary.TemporaryFile;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.write.OutputTarget;

/**
 * Opens a command's input, once or repeatedly. Repeated readings parse a small input only once, and copy standard input to a
 * temporary file. Not thread-safe.
 */
public final class InputReadings implements Closeable {
    /** The estimated bytes of an object with its header and reference, such as a paragraph or an element. */
    private static final int OBJECT_BYTES = 100;

    private static final int RECORD_BYTES = 500;

    private static final Set<Format> FIXED_COLUMNS =
            Set.of(Format.CSV, Format.TSV, Format.PARQUET, Format.WARC, Format.LINES);

    private final JobInput input;
    private final boolean repeated;
    private long memory;
    private @Nullable FileChannel standardInput;
    private @Nullable Recording recording;

    /** All records, and the reader that has finished reading them. */
    private record Recording(List<InputDocument> records, InputDocuments reader) {}

    /** One pass over the records. */
    public interface Reading extends Closeable {
        boolean hasNext();

        InputDocument next();

        /** Returns the fraction read so far, or a negative number if it is unknown. */
        double share();

        /** Returns the reader, which has the warnings and the header once all records are read. */
        InputDocuments reader();
    }

    private InputReadings(JobInput input, boolean repeated, long memory) {

        this.input = input;
        this.repeated = repeated;
        this.memory = memory;
    }

    /** Streams the input without keeping anything. */
    public static InputReadings streaming(JobInput input) {
        return new InputReadings(input, false, 0);
    }

    /** Makes the input readable any number of times, keeping its records if they fit in an eighth of the heap. */
    public static InputReadings repeated(JobInput input) {
        return repeated(input, Runtime.getRuntime().maxMemory() / 8);
    }

    /** Makes the input readable any number of times, keeping its records if they fit in so many bytes. */
    static InputReadings repeated(JobInput input, long memory) {
        for (String name : input.names()) {
            Path path = Path.of(name);
            boolean pipe = Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path);
            if (pipe && !name.equals(InputDocuments.STANDARD_INPUT)) {
                throw new InvalidInputException(
                        name, 0, "a pipe or device", "a file, a folder or -, because templates need two readings");
            }
        }
        return new InputReadings(input, true, memory);
    }

    JobInput input() {
        return input;
    }

    /**
     * Reads the input in advance to find the columns of a table output, because later records may have more than the first. Does
     * nothing for a pipe, or for one file whose records all have the same columns.
     */
    public void scanColumns(Consumer<InputDocument> expect) throws IOException {
        if (!input.isRereadable()) {
            return;
        }
        boolean oneFile = input.scope() == OutputTarget.Scope.ONE_FILE;
        try (Reading documents = open()) {
            while (documents.hasNext()) {
                InputDocument document = documents.next();
                if (oneFile
                        && document instanceof InputDocument.Text text
                        && FIXED_COLUMNS.contains(text.origin().format())) {
                    return;
                }
                expect.accept(document);
            }
        }
    }

    /** Starts at the first record. */
    public Reading open() throws IOException {
        if (recording != null) {
            return new Replay(recording);
        }
        boolean spools = repeated && input.names().contains(InputDocuments.STANDARD_INPUT);
        return new Parsing(input.open(spools ? spooled() : input.standardInput()));
    }

    private InputStream spooled() throws IOException {
        if (standardInput == null) {
            standardInput = TemporaryFile.open();
            input.standardInput().transferTo(Channels.newOutputStream(standardInput));
        }
        return new FilterInputStream(Channels.newInputStream(standardInput.position(0))) {
            @Override
            public void close() {} // the next reading needs the file
        };
    }

    @Override
    public void close() throws IOException {
        if (standardInput != null) {
            standardInput.close();
        }
    }

    /** Estimates the heap that a record occupies, assuming two bytes per char. */
    private static long bytes(InputDocument document) {
        Origin origin = document.origin();
        // A record has its source and its values.
        long records = RECORD_BYTES * (1L + origin.records().size()) + 4 * origin.size();
        records += (long) OBJECT_BYTES
                * origin.records().size()
                * origin.row().map(row -> row.cells().size()).orElse(0);
        if (!(document instanceof InputDocument.Text text)) {
            return records;
        }
        long article = 2L * text.article().text().length()
                + (long) OBJECT_BYTES * text.article().paragraphs().size();
        // The markup of a page is not accessible. It takes a few times the memory of its text.
        return records + article + (origin.page().isPresent() ? 4 * article : 0);
    }

    /** Reads the input, and records it unless it turns out to be too large. */
    private final class Parsing implements Reading {
        private final InputDocuments reader;
        private final ArrayList<InputDocument> records = new ArrayList<>();
        private long held;

        Parsing(InputDocuments reader) {
            this.reader = reader;
        }

        @Override
        public boolean hasNext() {
            boolean more = reader.hasNext();
            if (!more && memory > 0) {
                recording = new Recording(records, reader);
            }
            return more;
        }

        @Override
        public InputDocument next() {
            InputDocument document = reader.next();
            if (memory > 0) {
                record(document);
            }
            return document;
        }

        private void record(InputDocument document) {
            records.add(document);
            held += bytes(document);
            if (held > memory) {
                memory = 0;
                records.clear();
                records.trimToSize();
            }
        }

        @Override
        public double share() {
            return reader.share();
        }

        @Override
        public InputDocuments reader() {
            return reader;
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }

    private static final class Replay implements Reading {
        private final Recording recording;
        private int next;

        Replay(Recording recording) {
            this.recording = recording;
        }

        @Override
        public boolean hasNext() {
            return next < recording.records().size();
        }

        @Override
        public InputDocument next() {
            return recording.records().get(next++);
        }

        @Override
        public double share() {
            return (double) next / Math.max(1, recording.records().size());
        }

        @Override
        public InputDocuments reader() {
            return recording.reader();
        }

        @Override
        public void close() {}
    }
}
