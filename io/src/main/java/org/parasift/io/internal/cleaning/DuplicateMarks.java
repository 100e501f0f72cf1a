package org.parasift.io.internal.cleaning;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.parasift.classify.internal.text.duplicate.DuplicateIndex;
import org.parasift.classify.internal.text.duplicate.MinHash;
import org.parasift.io.internal.job.JobContext;
import org.parasift.io.internal.numerals.NumberFormats;

/**
 * Finds the marks of {@code --mark-duplicates}. It must see every written record, in order. Not thread-safe.
 *
 * <p>Ids can repeat, as in two tables that both count from 1. The mark {@code 7} then means the first record with that id,
 * and {@code 7#2} the second.
 */
public final class DuplicateMarks {
    private final DuplicateIndex<String> index = new DuplicateIndex<>();
    private final Map<String, Integer> idCounts = new HashMap<>();
    private Optional<String> firstRepeatedId = Optional.empty();
    private long marked;

    /** Adds a record, and returns its mark if it is a duplicate. A failed or very short one has no signature. */
    Optional<String> add(String id, Optional<MinHash> signature) {
        String name = uniqueName(id);
        Optional<String> earlier = signature.flatMap(present -> index.add(name, present));
        marked += earlier.isPresent() ? 1 : 0;
        return earlier;
    }

    private String uniqueName(String id) {
        int count = idCounts.merge(id, 1, Integer::sum);
        if (count == 1) {
            return id;
        }
        if (firstRepeatedId.isEmpty()) {
            firstRepeatedId = Optional.of(id);
        }
        return id + "#" + count;
    }

    /** Explains how to read the marks if ids repeat. */
    public void warn(JobContext context) {
        if (marked > 0 && firstRepeatedId.isPresent()) {
            String id = firstRepeatedId.get();
            context.complain("some records share an id; in duplicate_of, '" + id
                    + "' means the first written record with that id, and '" + id + "#2' the second");
        }
    }

    /** Says how many articles were marked. */
    public String summary() {
        return NumberFormats.grouped(marked) + (marked == 1 ? " article as a duplicate" : " articles as duplicates");
    }
}
