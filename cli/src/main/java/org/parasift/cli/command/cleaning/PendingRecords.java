package org.parasift.cli.command.cleaning;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.cli.internal.run.DocumentRun;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.numerals.NumberFormats;

/** Holds the records of one file in an output folder, and counts them once it is known whether the file was written. */
final class PendingRecords {
    /** The number of chars of input to hold. A cleaned article needs many times the memory of its text. */
    private static final long LARGEST = Runtime.getRuntime().maxMemory() / 256;

    private record Pending(InputDocument document, CleanedRecord cleaned) {}

    private final CleaningTally tally;
    private final List<Pending> records = new ArrayList<>();
    private long size;

    /** The records of this file that did not fit, and were counted as written. */
    private long countedEarly;

    PendingRecords(CleaningTally tally) {
        this.tally = tally;
    }

    void add(InputDocument document, CleanedRecord cleaned) {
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
            failure.ifPresentOrElse(
                    reason -> tally.countUnwritten(record.document(), record.cleaned(), reason),
                    () -> tally.count(record.document(), record.cleaned()));
        }
        records.clear();
        size = 0;
    }
}
