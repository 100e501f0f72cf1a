package org.parasift.classify.behaviour;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Holds a labelled text. A line is story unless it starts with {@code DROP} (boilerplate) or {@code ANY} (not checked).
 *
 * @param name identifies the text in a failure
 * @param lines the lines with their prefixes
 * @param separator joins the lines
 */
record Sample(String name, List<String> lines, String separator) {
    static final String DROP = "DROP ";
    static final String ANY = "ANY ";

    private static final Pattern PREFIX = Pattern.compile("^(" + DROP + "|" + ANY + ")+");

    Sample {
        lines = List.copyOf(lines);
    }

    Sample(String name, List<String> lines) {
        this(name, lines, "\n");
    }

    static String withoutPrefix(String line) {
        return PREFIX.matcher(line).replaceFirst("");
    }

    String text() {
        return lines.stream().map(Sample::withoutPrefix).collect(Collectors.joining(separator));
    }

    int size() {
        return lines.size();
    }

    Sample first(int count) {
        return new Sample(name, lines.subList(0, Math.min(count, size())), separator);
    }

    Sample insert(int position, List<String> added) {
        List<String> all = new ArrayList<>(lines);
        all.addAll(position, added);
        return new Sample(name + ", insertion after " + position + " of " + size(), all, separator);
    }

    Sample fill(String slot, String value) {
        return new Sample(
                name,
                lines.stream()
                        .map(line -> line.replace("{" + slot + "}", value))
                        .toList(),
                separator);
    }

    /** Turns the lines into mere context, so that they do not inflate the pass rate of lines inserted later. */
    Sample unchecked() {
        return new Sample(name, lines.stream().map(line -> ANY + line).toList(), separator);
    }

    Sample withBlankLines() {
        return new Sample(name + ", blank lines", lines, "\n\n");
    }

    Sample withNote(String note) {
        return new Sample(name + ", " + note, lines, separator);
    }
}
