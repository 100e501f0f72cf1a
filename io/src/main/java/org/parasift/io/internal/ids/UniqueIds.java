package org.parasift.io.internal.ids;

import java.util.Optional;
import java.util.function.Predicate;

/**
 * Qualifies the ids that several records of one reading have. If the input was read in advance, no record keeps such an id, so
 * a list that has it drops no article by mistake. Otherwise the first one keeps it, because the others are not yet known. Not
 * thread-safe.
 */
public final class UniqueIds implements IdQualifier {
    /** The number of different ids that a reading remembers, which bounds the memory for an endless stream. */
    private static final int CAPACITY =
            (int) Math.min(1_000_000, Runtime.getRuntime().maxMemory() / 16 / IdSet.BYTES_PER_ID);

    private final SharedIds shared;
    private final Predicate<String> isListed;
    private final int capacity;
    private final IdSet seen = new IdSet();

    /** Each shared id so far, after the folder in which it was found. */
    private final IdSet inFolders = new IdSet();

    /**
     * Starts a reading.
     *
     * @param isListed selects the ids that are remembered even if there is no room for all
     */
    public UniqueIds(SharedIds shared, Predicate<String> isListed) {
        this(shared, isListed, CAPACITY);
    }

    UniqueIds(SharedIds shared, Predicate<String> isListed, int capacity) {
        this.shared = shared;
        this.isListed = isListed;
        this.capacity = capacity;
    }

    @Override
    public Optional<QualifiedId> qualify(String own, String position, String folder) {
        if (shared.contains(own)) {
            return Optional.of(new QualifiedId(own, position, inFolders.add(folder + '\0' + own)));
        }
        boolean remembers = seen.size() < capacity || isListed.test(own);
        boolean isRepeated = remembers ? !seen.add(own) : seen.contains(own);
        return isRepeated ? Optional.of(new QualifiedId(own, position, false)) : Optional.empty();
    }
}
