package org.parasift.train.internal.text;

import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Hashes that identify input data. */
public final class Hashes {
    private Hashes() {}

    /** Returns the SHA-256 hash in hexadecimal. */
    public static String sha256(byte[] bytes) {
        return HexFormat.of().formatHex(digest(bytes));
    }

    /** Returns the SHA-256 hash as bytes. */
    public static byte[] digest(byte[] bytes) {
        return sha256().digest(bytes);
    }

    /** Returns a hash of a text that ignores case and whitespace. Stored models depend on it. */
    public static long ofText(String text) {
        long hash = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > ' ' && !Character.isSpaceChar(c)) {
                hash = mix(hash, Character.toLowerCase(c));
            }
        }
        return hash;
    }

    /** Returns a hash of a feature's name. Stored models depend on it. */
    public static long ofName(String name) {
        long hash = 0;
        for (int i = 0; i < name.length(); i++) {
            hash = mix(hash, name.charAt(i));
        }
        return hash;
    }

    private static long mix(long hash, char next) {
        long mixed = (hash ^ next) * 0x9E3779B97F4A7C15L;
        return mixed ^ (mixed >>> 32);
    }

    /** Returns the hexadecimal SHA-256 hash of everything read from a stream. Call it only once. */
    public static String sha256(DigestInputStream read) {
        return HexFormat.of().formatHex(read.getMessageDigest().digest());
    }

    /** Hashes a stream as it is read. Closing it does nothing, so that the rest can still be read. */
    public static DigestInputStream hashing(InputStream in) {
        return new DigestInputStream(in, sha256()) {
            @Override
            public void close() {}
        };
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
