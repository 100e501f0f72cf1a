package org.parasift.io.internal.cleaning;

import java.io.IOException;
import java.util.Optional;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.job.DocumentRun;
import org.parasift.io.internal.job.Job;
import org.parasift.io.internal.job.JobResult;
import org.parasift.io.internal.job.RecordSink;
import org.parasift.io.internal.log.RemovedRecord;
import org.parasift.io.internal.write.CleanedRecords;
import org.parasift.io.internal.write.CleanedRecords.Entry;
import org.parasift.io.internal.write.JoinedTexts;

/** Writes all cleaned records to one file or to standard output. */
final class StreamSink implements RecordSink<CleanedRecord> {
    private final Job job;
    private final RecordCleaner cleaning;
    private final CleanedRecords records;
    private final OutputFormat format;
    private final RecoveryFiles recovery;
    private final PendingRecords pending;
    private final JoinedTexts joined;

    /** Creates a sink for the result of a job, which may continue an interrupted run. */
    StreamSink(Job job, RecordCleaner cleaning, CleanedRecords records, OutputFormat format, RecoveryFiles recovery) {
        this.job = job;
        this.cleaning = cleaning;
        this.records = records;
        this.format = format;
        this.recovery = recovery;
        this.pending = new PendingRecords(cleaning, recovery.rejects());
        this.joined = new JoinedTexts(job.isAtStart(), job.isLineOpen());
    }

    /** Cleans and writes the records of a run. */
    JobResult fill(DocumentRun run) throws IOException {
        JobResult result = run.run(document -> cleaning.clean(records, document, ""), this);
        job.out().flush();
        return result;
    }

    @Override
    public void write(InputDocument document, CleanedRecord cleaned) throws IOException {
        Entry entry = cleaned.entry().get();
        joined.expect(document);
        if (format != OutputFormat.TEXT) {
            emit(entry);
        } else if (recovery.hasLog() && cleaning.input().isLines() && document instanceof InputDocument.Failed) {
            emit(new Entry("", RemovedRecord.withoutOutput(entry.log())));
        } else {
            emit(joined.next(entry));
        }
        pending.add(document, cleaned);
        pending.finish(Optional.empty());
    }

    @Override
    public void failed(InputDocument.Text text) throws IOException {
        pending.addUnchecked(text);
    }

    @Override
    public void skip(InputDocument document) throws IOException {
        joined.expect(document);
        records.skip(document, text -> text.clean(cleaning.cleaner()));
        job.requireHeader(records.headerLine());
        pending.add(document, CleanedRecord.SKIPPED);
        pending.finish(Optional.empty());
    }

    @Override
    public void end(InputDocuments documents) throws IOException {
        emit(records.end(documents.header(), documents.blank()));
        records.correct(documents.notices());
    }

    private void emit(Entry entry) throws IOException {
        job.out().write(entry.text());
        recovery.log(entry.log());
    }
}
