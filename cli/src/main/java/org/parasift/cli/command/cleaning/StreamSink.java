package org.parasift.cli.command.cleaning;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.internal.recovery.LogOutput;
import org.parasift.cli.internal.run.DocumentRun;
import org.parasift.cli.output.OutputFiles;
import org.parasift.cli.output.RecordOutput;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.log.RemovedRecord;
import org.parasift.io.internal.write.CleanedRecords;
import org.parasift.io.internal.write.CleanedRecords.Entry;
import org.parasift.io.internal.write.JoinedTexts;

/** Writes all cleaned records to one file or to standard output. */
final class StreamSink implements DocumentRun.Sink<CleanedRecord> {
    private final RecordCleaner cleaning;
    private final CleanedRecords records;
    private final OutputFormat format;
    private final @Nullable OutputFiles files;
    private final RecordOutput out;
    private final @Nullable LogOutput spans;
    private final JoinedTexts joined;

    /**
     * Creates a sink.
     *
     * @param files holds the output at index 0, which may continue an interrupted run; null for standard output
     * @param spans receives the removed spans; null without a log
     */
    StreamSink(
            RecordCleaner cleaning,
            CleanedRecords records,
            OutputFormat format,
            @Nullable OutputFiles files,
            RecordOutput standardOutput,
            @Nullable LogOutput spans) {
        this.cleaning = cleaning;
        this.records = records;
        this.format = format;
        this.files = files;
        this.spans = spans;
        out = files == null ? standardOutput : files.out(0);
        joined =
                files == null ? new JoinedTexts(true, false) : new JoinedTexts(files.records() == 0, files.lineOpen(0));
    }

    /** Cleans and writes the records of a run, and returns the exit code. */
    int fill(DocumentRun run) throws IOException {
        int exitCode = run.run(document -> cleaning.clean(records, document, ""), this);
        out.flush();
        return exitCode;
    }

    @Override
    public void write(InputDocument document, CleanedRecord cleaned) throws IOException {
        Entry entry = cleaned.entry().get();
        joined.expect(document);
        if (format != OutputFormat.TEXT) {
            emit(entry);
        } else if (spans != null && cleaning.input().isLines() && document instanceof InputDocument.Failed) {
            emit(new Entry("", RemovedRecord.withoutOutput(entry.log())));
        } else {
            emit(joined.next(entry));
        }
        cleaning.tally().add(document, cleaned);
    }

    @Override
    public void failed(InputDocument.Text text) throws IOException {
        cleaning.tally().addUnchecked(text);
    }

    @Override
    public void skip(InputDocument document) throws IOException {
        joined.expect(document);
        records.skip(document, text -> text.clean(cleaning.cleaner()));
        if (files != null) {
            files.requireHeader(0, records.headerLine());
        }
        cleaning.tally().add(document, CleanedRecord.SKIPPED);
    }

    @Override
    public void end(InputDocuments documents) throws IOException {
        emit(records.end(documents.header(), documents.blank()));
        records.correct(documents.notices());
    }

    private void emit(Entry entry) throws IOException {
        out.write(entry.text());
        if (spans != null) {
            spans.write(entry.log());
        }
    }
}
