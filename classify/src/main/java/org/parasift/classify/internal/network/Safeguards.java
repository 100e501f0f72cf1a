package org.parasift.classify.internal.network;

import java.util.Map;
import java.util.Optional;

/** Names the manifest entry that enables the rules for short items and captions. Networks of release 0.6.0 lack it. */
public final class Safeguards {
    /** The key in a model's manifest. */
    public static final String KEY = "network.safeguards";

    /** The version of the rules. Stored networks depend on them, so a change requires another version. */
    public static final String VERSION = "1";

    private static final String NONE = "0";

    private Safeguards() {}

    /**
     * Returns whether a manifest enables the rules; empty if it does not mention them.
     *
     * @throws IllegalArgumentException if the version is unknown
     */
    public static Optional<Boolean> enabledBy(Map<String, String> manifest) {
        String entry = manifest.get(KEY);
        if (entry != null && !entry.equals(NONE) && !entry.equals(VERSION)) {
            throw new IllegalArgumentException(KEY + " '" + entry + "' (expected " + NONE + " or " + VERSION + ")");
        }
        return Optional.ofNullable(entry).map(VERSION::equals);
    }
}
