package org.parasift.features.internal.sparse;

import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.hash.KeyIndex;
import org.parasift.features.internal.text.Buffers;

/** Remembers the lookup of keys that every text has. Owned by one thread. */
final class LastLookup {
    private long[] keys = {};
    private @Nullable KeyIndex index;
    private long[] entries = {};

    /** Returns one entry per key, as {@link KeyIndex#find} writes them. Without an index, their values are undefined. */
    @SuppressWarnings("ReferenceEquality") // comparing the contents would cost as much as the lookup
    long[] entries(long[] wanted, @Nullable KeyIndex in) {
        if (wanted != keys || in != index) {
            entries = Buffers.fit(entries, wanted.length);
            if (in != null) {
                in.find(wanted, 0, wanted.length, entries);
            }
            keys = wanted;
            index = in;
        }
        return entries;
    }
}
