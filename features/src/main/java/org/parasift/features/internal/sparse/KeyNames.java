package org.parasift.features.internal.sparse;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** Maps feature keys to readable names, for training, reports and explanations. Not thread-safe. */
public final class KeyNames {
    private final Map<Long, String> names = new HashMap<>();

    /** Creates an empty mapping. */
    public KeyNames() {}

    /**
     * Looks up a name.
     *
     * @param key a feature key
     * @return its name, or {@code key:} followed by the key in hexadecimal if it is unknown
     */
    public String name(long key) {
        String name = names.get(key);
        return name == null ? "key:" + Long.toHexString(key) : name;
    }

    /** {@return an unmodifiable view of all names by key} */
    public Map<Long, String> byKey() {
        return Collections.unmodifiableMap(names);
    }

    /**
     * Adds a name.
     *
     * @param key a feature key
     * @param name its name
     * @throws FeatureCollisionException if another name has the same key
     */
    public void put(long key, String name) {
        String known = names.putIfAbsent(key, name);
        if (known != null && !known.equals(name)) {
            throw new FeatureCollisionException(key, known, name);
        }
    }
}
