package org.parasift.train.fit;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Parses the settings between the parentheses of a {@link TrainerSpec}. */
final class SolverSettings {
    private final Map<String, String> values = new TreeMap<>();

    SolverSettings(String text, int bracket) {
        if (bracket < 0) {
            return;
        }
        if (!text.endsWith(")")) {
            throw new IllegalArgumentException("trainer '" + text + "' (expected a closing parenthesis at the end)");
        }
        for (String setting : text.substring(bracket + 1, text.length() - 1).split(",", -1)) {
            int equals = setting.indexOf('=');
            if (equals < 0 && !setting.isBlank()) {
                throw new IllegalArgumentException("setting '" + setting + "' (expected name=value)");
            }
            if (equals >= 0) {
                values.put(
                        setting.substring(0, equals).strip(),
                        setting.substring(equals + 1).strip());
            }
        }
    }

    double number(String name, double usual) {
        return parsed(name, usual, Double::valueOf, "a number");
    }

    <T> T parsed(String name, T usual, Function<String, T> parser, String expected) {
        String value = values.remove(name);
        try {
            return value == null ? usual : parser.apply(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("setting " + name + "=" + value + " (expected " + expected + ")", e);
        }
    }

    /** Reads a setting with fixed choices. The default is the first in alphabetical order. */
    <T> T one(String name, Map<String, T> choices) {
        TreeMap<String, T> sorted = new TreeMap<>(choices);
        String value = values.remove(name);
        T chosen = sorted.get(value == null ? sorted.firstKey() : value);
        if (chosen == null) {
            throw new IllegalArgumentException(
                    "setting " + name + "=" + value + " (expected " + String.join(" or ", sorted.keySet()) + ")");
        }
        return chosen;
    }

    void requireAllUsed() {
        if (!values.isEmpty()) {
            throw new IllegalArgumentException("setting '" + String.join("', '", values.keySet())
                    + "' (expected only settings that this trainer has)");
        }
    }
}
