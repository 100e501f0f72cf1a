package org.parasift.features.internal.sparse;

/** Thrown when two features have the same 64-bit key, so that a model could not distinguish them. */
public final class FeatureCollisionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception that names both features.
     *
     * @param key the shared key
     * @param one the name of the first feature
     * @param other the name of the second feature
     */
    public FeatureCollisionException(long key, String one, String other) {
        super("features '" + one + "' and '" + other + "' have the same key " + Long.toHexString(key));
    }
}
