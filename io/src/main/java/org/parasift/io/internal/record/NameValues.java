package org.parasift.io.internal.record;

import java.util.Locale;
import java.util.Set;

/** Compares the values that name an article, such as ids and URLs. */
public final class NameValues {
    /** A blank, and what R, pandas, databases and spreadsheets write for a missing value. */
    private static final Set<String> MISSING =
            Set.of("", "na", "<na>", "n/a", "#n/a", "nan", "null", "none", "\\n", "-");

    private NameValues() {}

    /** Returns whether a value is blank, or stands for a missing one. */
    public static boolean isMissing(String value) {
        String plain = value.strip();
        return plain.length() <= "null".length() && MISSING.contains(plain.toLowerCase(Locale.ROOT));
    }

    /** Returns a 64-bit FNV-1a hash, because the 32 bits of a string collide in a large table. */
    public static long hash(String value) {
        long hash = 0xCBF29CE484222325L;
        for (int i = 0; i < value.length(); i++) {
            hash = (hash ^ value.charAt(i)) * 0x100000001B3L;
        }
        return hash;
    }
}
