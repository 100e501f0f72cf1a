package org.parasift.cli.command.cleaning;

import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.cli.command.options.InputOptions;
import org.parasift.io.document.Document;
import org.parasift.io.document.PredictionFormat;
import org.parasift.io.internal.write.CleanedRecords;
import org.parasift.io.internal.write.CleanedRecords.Entry;
import org.parasift.io.internal.write.DetailedRecords;
import org.parasift.io.internal.write.PredictionRecords;

/**
 * Does the part of {@code clean} that does not depend on the order of records. Runs on the worker threads.
 *
 * @param requestField the field with a record's {@link ClientRequest}, or null
 * @param cannotClean why the model can only classify, or an empty string
 * @param logsRemoved whether the removed spans are written
 */
record RecordCleaner(
        ArticleCleaner cleaner,
        InputOptions input,
        DetailedRecords detailed,
        CleaningTally tally,
        @Nullable String requestField,
        ClientBatches batches,
        String cannotClean,
        boolean logsRemoved) {
    private static final PredictionRecords PREDICTIONS =
            new PredictionRecords(PredictionFormat.JSONL, false, false, false);

    /** Cleans a record. The file is its name in an output folder, or an empty string. */
    CleanedRecord clean(CleanedRecords records, Document document, String file) {
        if (!(document instanceof Document.Text sent)) {
            return CleanedRecord.failed(() -> records.of((Document.Failed) document));
        }
        ClientRequest request = requestField == null ? ClientRequest.CLEAN : ClientRequest.in(sent, requestField);
        Document.Text text = request.article(sent, input);
        CleanedArticle result = text.clean(cleaner);
        if (request.endsBatch()) {
            return CleanedRecord.formatted(result, batches.end(request.batch()));
        }
        if (!request.batch().isEmpty()) {
            batches.add(request.batch(), text);
        }
        if (request.classify()) {
            return CleanedRecord.formatted(
                    result, request.details() ? detailed.predictions(text, result) : PREDICTIONS.of(text, result));
        }
        if (!cannotClean.isEmpty()) {
            return CleanedRecord.failed(() -> records.of(new Document.Failed(text.id(), cannotClean)));
        }
        if (request.details()) {
            return CleanedRecord.formatted(result, detailed.cleaned(text, result));
        }
        if (logsRemoved) {
            result.removed(); // computes the reasons while this thread still holds the article's features
        }
        CleanedRecord.Reported reported = tally.prepare(text, result);
        if (records.isSequential()) {
            return new CleanedRecord(result, reported, () -> records.of(text, result, file));
        }
        Entry entry = records.of(text, result, file);
        return new CleanedRecord(result, reported, () -> entry);
    }
}
