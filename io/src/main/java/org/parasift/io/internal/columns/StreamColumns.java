package org.parasift.io.internal.columns;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.internal.columns.ColumnChoice.Evidence;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.BulkFilter;
import org.parasift.io.internal.stream.LookAhead;

/**
 * Gives a stream the text column that the same bytes would have as a file.
 *
 * <p>If the first record shows that another column probably holds the texts, the choice waits for the sample of a file. Otherwise
 * the first record decides, so that a client can wait for each answer, and reading fails if the sample contradicts it.
 */
public final class StreamColumns {
    private StreamColumns() {}

    /**
     * Examines the start of a stream.
     *
     * @param choose receives the choice
     * @return the whole stream
     */
    public static InputStream open(
            String name, InputStream bytes, ReadSettings options, ColumnRequest request, Consumer<ColumnChoice> choose)
            throws IOException {
        String shown = InputFiles.shown(name);
        boolean mayHaveHeader = !request.isNumbered() && !options.format().equals(Optional.of(Format.JSONL));
        LookAhead start = StreamStart.of(bytes, mayHaveHeader);
        if (TableSource.isBinary(start.head())) {
            return throughFile(shown, start, options, file -> choose.accept(ColumnChoice.of(file, request)));
        }
        ColumnChoice early = ColumnChoice.ofFirstRow(of(shown, start.head(), options), request);
        if (early.evidence() == Evidence.DOUBTFUL) {
            LookAhead sample = new LookAhead(start, TableSource.HEAD, true);
            choose.accept(ColumnChoice.of(of(shown, sample.head(), options), request));
            return sample;
        }
        choose.accept(early);
        return early.evidence() == Evidence.PLAIN || request.given().contains(Field.TEXT)
                ? start
                : new Verified(start, early, sample -> ColumnChoice.of(of(shown, sample, options), request));
    }

    private static TableSource of(String name, byte[] head, ReadSettings options) {
        return InputTables.of(name, () -> new ByteArrayInputStream(head), options);
    }

    /** A workbook or Parquet file can be examined only as a whole. */
    private static InputStream throughFile(
            String name, InputStream bytes, ReadSettings options, Consumer<TableSource> choose) throws IOException {
        Path copy = Files.createTempFile("parasift-", ".table");
        try (bytes) {
            try (OutputStream out = Files.newOutputStream(copy)) {
                bytes.transferTo(out);
            }
            choose.accept(InputTables.of(name, () -> Files.newInputStream(copy), options));
            return Files.newInputStream(copy, StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(copy);
            throw e;
        }
    }

    /** Collects the sample as it is read, and fails if it calls for another text column than the first record did. */
    private static final class Verified extends BulkFilter {
        private final ColumnChoice early;
        private final Function<byte[], ColumnChoice> choose;
        private @Nullable ByteArrayOutputStream sample = new ByteArrayOutputStream();

        Verified(InputStream in, ColumnChoice early, Function<byte[], ColumnChoice> choose) {
            super(in);
            this.early = early;
            this.choose = choose;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            int read = in.read(into, from, length);
            ByteArrayOutputStream held = sample;
            if (held != null) {
                held.write(into, from, Math.max(0, read));
                if (read < 0 || held.size() >= TableSource.HEAD) {
                    sample = null;
                    verify(choose.apply(held.toByteArray()));
                }
            }
            return read;
        }

        private void verify(ColumnChoice full) throws IOException {
            if (!full.replacement().equals(early.replacement())) {
                String column = full.replacement()
                        .map(name -> "are in " + quote(name))
                        .orElseGet(
                                () -> "are not in " + quote(early.replacement().orElseThrow()));
                String cause = "the texts " + column
                        + ", which the first record did not show, so the results so far are wrong";
                throw new ProblemException(Problem.of(cause)
                        .withRemedy(Phrase.of("name their column with ").plus(Setting.TEXT_COLUMN)));
            }
        }
    }
}
