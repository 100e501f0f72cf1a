package org.parasift.classify.behaviour;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** Splits a text after each ␊ (line break) and ␠ (space), so that parts of a line can have their own prefixes. */
    static Sample parse(String name, String text) {
        return new Sample(
                name,
                Stream.of(text.split("(?<=[␊␠])"))
                        .map(part -> part.replace('␊', '\n').replace('␠', ' '))
                        .toList(),
                "");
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

    /** Stops checking the boilerplate that follows other text in its line, which a cleaner of whole lines keeps. */
    Sample forWholeLines() {
        List<String> parts = new ArrayList<>(lines);
        for (int i = 1; i < size(); i++) {
            if (parts.get(i).startsWith(DROP) && parts.get(i - 1).endsWith(" ")) {
                parts.set(i, ANY + parts.get(i));
            }
        }
        return new Sample(name, parts, separator);
    }

    Sample onOneLine() {
        return new Sample(
                name, lines.stream().map(line -> line.replace('\n', ' ')).toList(), separator.replace('\n', ' '));
    }

    Sample withNote(String note) {
        return new Sample(name + ", " + note, lines, separator);
    }
}
