package org.parasift.io.internal.cleaning;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.internal.text.duplicate.MinHash;
import org.parasift.io.document.PredictionFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.job.DocumentRun;
import org.parasift.io.internal.job.JobInput;
import org.parasift.io.internal.predictions.DetailedRecords;
import org.parasift.io.internal.predictions.PredictionRecords;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.write.CleanedRecords;
import org.parasift.io.internal.write.CleanedRecords.Entry;
import org.parasift.io.internal.write.JsonRecords;

/**
 * Does the part of {@code clean} that does not depend on the order of records. Runs on the worker threads.
 *
 * @param requestField the field with a record's {@link ClientRequest}, or null
 * @param refusal why the model can only classify, if so
 * @param logsRemoved whether the removed spans are written
 * @param duplicates used only in {@link CleanedRecord#entry}, which runs in input order; null without {@code --mark-duplicates}
 */
record RecordCleaner(
        ArticleCleaner cleaner,
        JobInput input,
        DetailedRecords detailed,
        CleaningTally tally,
        @Nullable String requestField,
        ClientBatches batches,
        Optional<String> refusal,
        boolean logsRemoved,
        @Nullable DuplicateMarks duplicates) {
    private static final PredictionRecords PREDICTIONS =
            new PredictionRecords(PredictionFormat.JSONL, false, false, true);

    /** Cleans a record. The file is its name in an output folder, or an empty string. */
    CleanedRecord clean(CleanedRecords records, InputDocument document, String file) {
        return switch (document) {
            case InputDocument.Text sent -> answer(records, sent, file);
            case InputDocument.Failed failure -> failed(records, failure);
        };
    }

    /** Processes an article that an interrupted run has already counted. Returns nothing if it fails, as it may have then. */
    <R> Optional<R> repeat(InputDocument.Text article, Function<InputDocument.Text, R> work) {
        return DocumentRun.repeat(input.context(), article, work);
    }

    private CleanedRecord answer(CleanedRecords records, InputDocument.Text sent, String file) {
        ClientRequest request = requestField == null ? ClientRequest.CLEAN : ClientRequest.in(sent, requestField);
        InputDocument.Text text = request.article(sent, input.readOptions());
        if (request.compare() && duplicates != null) {
            return compared(text, duplicates);
        }
        CleanedArticle result = text.clean(cleaner);
        if (request.endsBatch()) {
            return formatted(sent, result, batches.end(request.batch()));
        }
        if (!request.batch().isEmpty()) {
            batches.add(request.batch(), text);
        }
        if (request.classify()) {
            return formatted(
                    sent,
                    result,
                    request.details() ? detailed.predictions(text, result) : PREDICTIONS.of(text, result));
        }
        if (refusal.isPresent()) {
            return failed(records, new InputDocument.Failed(text.id(), Problem.of(refusal.get())));
        }
        if (request.details()) {
            return formatted(sent, result, detailed.cleaned(text, result));
        }
        if (logsRemoved) {
            result.removed(); // computes the reasons while this thread still holds the article's features
        }
        return new CleanedRecord(result, tally.of(sent, result), entry(records, text, result, file));
    }

    private CleanedRecord formatted(InputDocument.Text sent, CleanedArticle result, String line) {
        return new CleanedRecord(result, tally.of(sent, result), () -> new Entry(line, ""));
    }

    private CleanedRecord failed(CleanedRecords records, InputDocument.Failed failure) {
        return CleanedRecord.withoutResult(() -> {
            if (duplicates != null) {
                duplicates.add(failure.ownId(), Optional.empty());
            }
            return records.of(failure);
        });
    }

    private static CleanedRecord compared(InputDocument.Text text, DuplicateMarks marks) {
        Optional<MinHash> signature = MinHash.of(text.article().text());
        return CleanedRecord.withoutResult(() ->
                new Entry(JsonRecords.compared(text, marks.add(text.ownId(), signature)), ""));
    }

    /** Formats an article on this thread, unless its output depends on the records before it. */
    private Supplier<Entry> entry(CleanedRecords records, InputDocument.Text text, CleanedArticle result, String file) {
        DuplicateMarks marks = duplicates;
        if (marks != null && !records.omits(result)) {
            Optional<MinHash> signature = MinHash.of(result.text());
            return () -> records.prepare(text, result, file, marks.add(text.ownId(), signature))
                    .get();
        }
        return records.prepare(text, result, file, Optional.empty());
    }
}
