package org.parasift.features;

import java.util.Map;
import org.parasift.features.internal.sparse.KeyNames;

/**
 * Maps feature keys to names across many texts. {@link FeatureExtractor#extract(Page, int, FeatureNames)} adds to it. For
 * the names of one vector, use {@link FeatureVector#name}. Not thread-safe.
 */
public final class FeatureNames {
    private final KeyNames names = new KeyNames();

    /** Creates an empty mapping. */
    public FeatureNames() {}

    /**
     * Looks up a name.
     *
     * @param key a feature key
     * @return its name, or {@code key:} followed by the key in hexadecimal if it is unknown
     */
    public String name(long key) {
        return names.name(key);
    }

    /** {@return an unmodifiable view of all names by key} */
    public Map<Long, String> byKey() {
        return names.byKey();
    }

    /** {@return the number of names, as text} */
    @Override
    public String toString() {
        return "FeatureNames[" + byKey().size() + " features]";
    }

    KeyNames keyNames() {
        return names;
    }
}
