package org.parasift.cli.common;

import java.util.List;
import java.util.stream.Collectors;

/** Formats command lines in shell syntax. */
public final class ShellWords {
    private ShellWords() {}

    /** Joins words with spaces, quoting those that contain special characters. */
    public static String line(List<String> words) {
        return words.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
    }

    private static String quoted(String word) {
        return word.matches("[A-Za-z0-9_@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
