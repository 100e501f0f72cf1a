package org.parasift.classify.internal.text;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Hashes keys with SHA-256, for what a model remembers of a user's text. The keys themselves can be computed backwards. Stored
 * models depend on it. Owned by one thread.
 */
public final class OneWayHash {
    private final MessageDigest sha256;
    private final ByteBuffer input = ByteBuffer.allocate(2 * Long.BYTES);

    public OneWayHash() {
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /** Returns the first eight bytes of the hash of two keys. All numbers are big-endian. */
    public long of(long first, long second) {
        input.putLong(0, first).putLong(Long.BYTES, second);
        return ByteBuffer.wrap(sha256.digest(input.array())).getLong();
    }
}
