package org.parasift.classify.internal.text.units;

import java.util.List;
import java.util.function.Predicate;

/** Binary search by a condition. */
public final class Search {
    private Search() {}

    /** Returns the index of the first element that meets a condition, or the size. All later ones must meet it too. */
    public static <T> int first(List<T> sorted, Predicate<T> condition) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (condition.test(sorted.get(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
