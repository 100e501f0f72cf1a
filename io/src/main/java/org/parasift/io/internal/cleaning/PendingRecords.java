package org.parasift.io.internal.cleaning;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.CleanedArticle;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.job.DocumentRun;
import org.parasift.io.internal.numerals.NumberFormats;

/** Passes each record to the rejects, and to the tally once it is known whether its file was written. Not thread-safe. */
final class PendingRecords {
    /** The number of chars of input to hold. A cleaned article needs many times the memory of its text. */
    private static final long LARGEST = Runtime.getRuntime().maxMemory() / 256;

    private record Pending(InputDocument document, CleanedRecord cleaned) {}

    private final RecordCleaner cleaning;
    private final @Nullable Rejects rejects;
    private final List<Pending> records = new ArrayList<>();
    private long size;

    /** The records of this file that did not fit, and were counted as written. */
    private long countedEarly;

    PendingRecords(RecordCleaner cleaning, @Nullable Rejects rejects) {
        this.cleaning = cleaning;
        this.rejects = rejects;
    }

    /** Saves an article that could not be cleaned with the rejects, because it may be in no other output. */
    void addUnchecked(InputDocument.Text text) throws IOException {
        if (rejects != null) {
            rejects.write(text, true);
        }
    }

    /** Adds a record of the current file, in input order. An article without a result was written by an interrupted run. */
    void add(InputDocument document, CleanedRecord cleaned) throws IOException {
        if (rejects != null && document instanceof InputDocument.Text text) {
            CleanedArticle result = cleaned.result();
            if (result == null) {
                rejects.skip(text);
            } else {
                rejects.write(text, result.isDroppedAsOffTopic());
            }
        }
        if (size > LARGEST) {
            countedEarly += records.size();
            count(Optional.empty());
        }
        records.add(new Pending(document, cleaned));
        size += DocumentRun.size(document);
    }

    /**
     * Counts the records, and starts the next file.
     *
     * @param failure why the file was not written; empty if it was
     */
    void finish(Optional<String> failure) {
        String caveat = countedEarly == 0
                ? ""
                : "; the counts include its first " + NumberFormats.count(countedEarly, "record") + " as written";
        count(failure.map(reason -> reason + caveat));
        countedEarly = 0;
    }

    private void count(Optional<String> failure) {
        for (Pending record : records) {
            CleaningTally.Count count = record.cleaned().count();
            (count == null ? withoutResult(record.document()) : count).add(failure);
        }
        records.clear();
        size = 0;
    }

    private CleaningTally.Count withoutResult(InputDocument document) {
        CleaningTally tally = cleaning.tally();
        Optional<CleaningTally.Count> again = document instanceof InputDocument.Text text && tally.countsEarlierRun()
                ? cleaning.repeat(text, own -> tally.of(own, own.clean(cleaning.cleaner())))
                : Optional.empty();
        return again.orElseGet(() -> tally.withoutResult(document));
    }
}
