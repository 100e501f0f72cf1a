package org.parasift.features.internal.recipe;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One part of a recipe: a keyword and its arguments, such as {@code words orders=1,2}. Reading an argument consumes it. */
final class Clause {
    private final int line;
    private final String keyword;
    private final StringBuilder text;
    private final List<String> unread = new ArrayList<>();

    /** Starts a clause on a line, counted from 1. */
    Clause(int line, String keyword) {
        this.line = line;
        this.keyword = keyword;
        this.text = new StringBuilder(keyword);
    }

    void add(String argument) {
        unread.add(argument);
        text.append(' ').append(argument);
    }

    int line() {
        return line;
    }

    String keyword() {
        return keyword;
    }

    boolean is(String word) {
        return keyword.equals(word);
    }

    /** Reads the value of {@code name=value}, or returns null if there is no such argument. */
    private @Nullable String optional(String name) {
        for (int i = 0; i < unread.size(); i++) {
            if (unread.get(i).startsWith(name + "=")) {
                return unread.remove(i).substring(name.length() + 1);
            }
        }
        return null;
    }

    String value(String name, String fallback) {
        String value = optional(name);
        return value == null ? fallback : value;
    }

    String required(String name) {
        String value = optional(name);
        if (value == null) {
            throw new Malformed();
        }
        return value;
    }

    boolean flag(String name, boolean fallback) {
        return choice(name, List.of("no", "yes"), fallback ? 1 : 0) == 1;
    }

    /** Reads a value that must be one of the choices, and returns its index. */
    int choice(String name, List<String> choices, int fallback) {
        int index = choices.indexOf(value(name, choices.get(fallback)));
        if (index < 0) {
            throw new Malformed();
        }
        return index;
    }

    double number(String name, double fallback) {
        String value = optional(name);
        if (value != null && !value.matches("[0-9]*\\.?[0-9]+([eE]-?[0-9]+)?")) {
            throw new Malformed();
        }
        return value == null ? fallback : Double.parseDouble(value);
    }

    /** Reads a comma-separated value, or returns an empty list if there is no such argument. */
    List<String> list(String name) {
        String value = optional(name);
        return value == null ? List.of() : List.of(value.split(",", -1));
    }

    /** Reads all remaining arguments. */
    List<String> rest() {
        List<String> rest = List.copyOf(unread);
        unread.clear();
        return rest;
    }

    /** Rejects unknown and repeated arguments. */
    void requireAllRead() {
        if (!unread.isEmpty()) {
            throw new Malformed();
        }
    }

    /** Creates an error that quotes this clause. */
    IllegalArgumentException wrong(String expected) {
        return new IllegalArgumentException("recipe line " + line + ": '" + text + "' (expected " + expected + ")");
    }

    @Override
    public String toString() {
        return text.toString();
    }

    /** Signals a missing, unknown or invalid argument. The parser replaces it with an error that shows the syntax. */
    static final class Malformed extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
