package org.parasift.features.text;

/** Provides {@link Character} predicates with a fast path for ASCII. */
public final class Chars {
    private Chars() {}

    public static boolean isUpper(char c) {
        return c < 0x80 ? c >= 'A' && c <= 'Z' : Character.isUpperCase(c);
    }

    public static boolean isLetter(char c) {
        return c < 0x80 ? (c | 0x20) >= 'a' && (c | 0x20) <= 'z' : Character.isLetter(c);
    }
}
