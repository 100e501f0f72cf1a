package org.parasift.cli.internal.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.parasift.cli.command.options.InputOptions;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;

/** Finds the columns of a table output before it is written, because later records may have more than the first. */
public final class ColumnScan {
    private static final Set<Format> FIXED_COLUMNS =
            Set.of(Format.CSV, Format.TSV, Format.PARQUET, Format.WARC, Format.LINES);

    private ColumnScan() {}

    /** Reads the input once in advance. Does nothing for a pipe, or for one file whose records all have the same columns. */
    public static void run(InputReadings readings, InputOptions input, Consumer<InputDocument> expect)
            throws IOException {
        List<String> names = input.names();
        if (!input.isRereadable()) {
            return;
        }
        boolean oneFile = names.size() == 1 && Files.isRegularFile(Path.of(names.get(0)));
        try (InputReadings.Reading documents = readings.open()) {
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
}
