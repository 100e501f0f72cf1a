package org.parasift.io.internal.ids;

import java.util.Iterator;
import java.util.function.Predicate;
import org.parasift.io.internal.record.ArticleNames;

/** The ids that several records of an input have. Immutable. */
public final class SharedIds {
    /** For an input that has not been read in advance. */
    public static final SharedIds UNKNOWN = new SharedIds(new IdSet(), true);

    /** The number of different ids that fit in a quarter of the heap. */
    private static final int CAPACITY =
            (int) Math.min(1 << 28, Runtime.getRuntime().maxMemory() / 4 / IdSet.BYTES_PER_ID);

    private final IdSet ids;
    private final boolean isComplete;

    private SharedIds(IdSet ids, boolean isComplete) {
        this.ids = ids;
        this.isComplete = isComplete;
    }

    /**
     * Finds the ids that repeat.
     *
     * @param isListed selects the ids that are compared even if there is no room for all
     */
    public static SharedIds among(Iterator<String> all, Predicate<String> isListed) {
        return among(all, isListed, CAPACITY);
    }

    static SharedIds among(Iterator<String> all, Predicate<String> isListed, int capacity) {
        IdSet seen = new IdSet();
        IdSet shared = new IdSet();
        boolean isComplete = true;
        while (all.hasNext()) {
            String id = all.next();
            // 7#row41 is a further article with the id 7.
            String name = ArticleNames.original(id);
            if (!name.equals(id) && seen.contains(name)) {
                shared.add(name);
            }
            if (seen.contains(id)) {
                shared.add(id);
            } else if (seen.size() < capacity || isListed.test(id)) {
                seen.add(id);
            } else {
                isComplete = false;
            }
        }
        return new SharedIds(shared, isComplete);
    }

    /** Returns whether there was room to compare all ids. */
    public boolean isComplete() {
        return isComplete;
    }

    boolean contains(String id) {
        return ids.contains(id);
    }
}
