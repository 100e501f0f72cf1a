package org.parasift.io.internal.job;

import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.ids.SharedIds;
import org.parasift.io.internal.ids.UniqueIds;
import org.parasift.io.internal.input.InputDocuments;

/**
 * How a command checks its input for ids that several records have.
 *
 * @param isNeeded whether ids select records in this run or a later one; otherwise they stay as the user has them
 * @param isListed selects the ids that are compared even if there is no room for all
 * @param isCopy selects, by name, the files that only repeat the records of others, and are not compared
 */
public record IdCheck(boolean isNeeded, Predicate<String> isListed, Predicate<String> isCopy) {
    /** Creates a check of all files, for a command without lists of ids. */
    public IdCheck(boolean isNeeded) {
        this(isNeeded, _ -> false, _ -> false);
    }

    /** Reads all records, unless none can have an id of its own. */
    SharedIds scan(InputDocuments documents) {
        if (!documents.mayHaveOwnIdsAhead()) {
            return SharedIds.UNKNOWN;
        }
        return SharedIds.among(
                StreamSupport.stream(Spliterators.spliteratorUnknownSize(documents, Spliterator.ORDERED), false)
                        .filter(document -> !isCopy.test(document.origin().file()))
                        .map(InputDocument::id)
                        .iterator(),
                isListed);
    }

    /** Makes a reading qualify the shared ids. */
    InputDocuments applyTo(InputDocuments documents, SharedIds shared) {
        return documents.qualifyingIds(new UniqueIds(shared, isListed), isCopy);
    }
}
