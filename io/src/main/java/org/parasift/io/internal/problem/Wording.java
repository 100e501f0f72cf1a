package org.parasift.io.internal.problem;

import java.io.Serializable;
import java.util.Optional;

/** The names that one front end, such as the command line or a Java API, has for the settings. */
public interface Wording {
    /** For a reader that users cannot configure. */
    Wording NO_SETTINGS = (_, _) -> Optional.empty();

    /** The value of a setting, and whether it is a name from the user's data. */
    record Value(String text, boolean isName) implements Serializable {}

    /** Returns how a user gives a setting, or empty if this front end does not have it. */
    Optional<String> name(Setting setting, Optional<Value> value);

    /** Returns how a user finds a line of a file, counted from 1, or an empty string if the line need not be named. */
    default String line(String file, long line) {
        return file + ":" + line;
    }

    /** Joins two settings that are given at once. */
    default String both(String first, String second) {
        return first + " and " + second;
    }
}
