package org.parasift.classify.internal.parts.language;

import java.util.List;

/**
 * Closely related languages that the identifier often cannot tell apart.
 *
 * @param members their codes
 */
public record LanguageGroup(List<String> members) {
    public LanguageGroup {
        members = List.copyOf(members);
    }

    /** Returns whether a code names a group, such as {@code id+ms}, and not one language. */
    public static boolean isGroup(String code) {
        return code.contains("+");
    }

    /** Returns the group with a {@link #code}. */
    public static LanguageGroup parse(String code) {
        return new LanguageGroup(List.of(code.split("\\+", -1)));
    }

    /** Returns the members joined by {@code +}. Model files store this code. */
    public String code() {
        return String.join("+", members);
    }
}
