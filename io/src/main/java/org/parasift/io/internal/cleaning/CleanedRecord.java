package org.parasift.io.internal.cleaning;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.CleanedArticle;
import org.parasift.io.internal.write.CleanedRecords.Entry;

/**
 * What a worker thread has made of one record.
 *
 * @param result null if the record failed, was only compared, or was finished by an interrupted run
 * @param count null if there is no result
 * @param entry formats the output; called once, in input order
 */
record CleanedRecord(@Nullable CleanedArticle result, CleaningTally.@Nullable Count count, Supplier<Entry> entry) {
    /** A record that an interrupted run has written. */
    static final CleanedRecord SKIPPED = withoutResult(() -> new Entry("", ""));

    static CleanedRecord withoutResult(Supplier<Entry> entry) {
        return new CleanedRecord(null, null, entry);
    }
}
