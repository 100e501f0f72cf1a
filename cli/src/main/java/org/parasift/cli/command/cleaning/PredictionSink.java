package org.parasift.cli.command.cleaning;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.internal.run.DocumentRun;
import org.parasift.cli.output.OutputFiles;
import org.parasift.cli.output.RecordOutput;
import org.parasift.io.Documents;
import org.parasift.io.document.Document;
import org.parasift.io.document.PredictionFormat;
import org.parasift.io.internal.write.JsonArray;
import org.parasift.io.internal.write.PredictionUnit;
import org.parasift.io.internal.write.TitledPredictions;
import org.parasift.train.io.Notices;

/**
 * Writes the output of {@code classify}. The header of a table waits for the first record, because only that shows whether
 * a pipe delivers a press export.
 */
final class PredictionSink implements DocumentRun.Sink<String> {
    private final RecordOutput out;
    private final PredictionUnit unit;
    private final SplitRows splitRows;
    private final JsonArray array;
    private final Notices omittedTitles = new Notices();
    private final boolean resumed;
    private boolean begun;

    /** Changes only before the first record reaches a worker thread. */
    private volatile TitledPredictions records;

    /** Creates a sink; {@code files} is null if the output is not a file. */
    PredictionSink(
            RecordOutput out,
            @Nullable OutputFiles files,
            TitledPredictions records,
            PredictionUnit unit,
            SplitRows splitRows) {
        this.out = out;
        this.records = records;
        this.unit = unit;
        this.splitRows = splitRows;
        this.array = new JsonArray(records.format() == PredictionFormat.JSON, files != null && files.isContinued(0));
        this.resumed = files != null && files.records() > 0;
    }

    /** Returns the formatter that fits the header. Thread-safe. */
    TitledPredictions records() {
        return records;
    }

    /** Fixes the columns and writes the header, unless that has been done. */
    void begin() throws IOException {
        if (!begun && !resumed) {
            out.write(records.header(unit));
        }
        begun = true;
    }

    @Override
    public void read(Document document) throws IOException {
        if (!begun) {
            records = records.startingWith(document);
            begin();
        }
        records.warnIfTitleIsOmitted(document, omittedTitles);
    }

    @Override
    public void write(Document document, String record) throws IOException {
        splitRows.add(document);
        out.write(array.next(record));
    }

    @Override
    public void end(Documents documents) throws IOException {
        begin();
        out.write(array.end());
        documents.notices().addAll(omittedTitles);
    }
}
