package org.parasift.spark;

/** Detects unpaired surrogates, which Spark's UTF-8 columns cannot hold. */
final class Surrogates {
    private Surrogates() {}

    /** Describes an unpaired surrogate in a text, or returns an empty string. */
    static String wrong(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (i + 1 == text.length() || !Character.isSurrogatePair(text.charAt(i), text.charAt(i + 1))) {
                    return "half of a surrogate pair at char " + i + " (expected text that UTF-8 can hold)";
                }
                i++;
            }
        }
        return "";
    }
}
