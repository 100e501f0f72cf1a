package org.parasift.io.internal.fasttext;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A line with {@code __label__NAME} tokens anywhere in it.
 *
 * @param labels the names, in order
 * @param text the rest of the line, which may be empty
 */
public record FastTextLine(List<String> labels, String text) {
    private static final String PREFIX = "__label__";
    private static final Pattern LABEL = Pattern.compile("(?<!\\S)__label__(\\S++)");

    /** For a CSV file without a header, in which a comma follows the label. */
    private static final Pattern LABEL_BEFORE_COMMA = Pattern.compile("(?<![^\\s,])__label__([^\\s,]++)");

    public FastTextLine {
        labels = List.copyOf(labels);
    }

    /** Returns whether a line has a label. */
    public static boolean hasLabel(String line) {
        return line.contains(PREFIX) && LABEL_BEFORE_COMMA.matcher(unwrap(line)).find();
    }

    /** Returns whether commas separate the labels from the text in the first lines of a file. The last may be cut off. */
    public static boolean usesCommas(String head) {
        List<String> tokens =
                LABEL.matcher(head).results().map(found -> found.group(1)).toList();
        return tokens.stream().limit(Math.max(1, tokens.size() - 1)).allMatch(token -> token.contains(","));
    }

    /** Returns the text of a line whose file is unknown. A line without a label is returned as it is. */
    public static String textOf(String line) {
        return hasLabel(line) ? parse(line, usesCommas(unwrap(line))).text() : line;
    }

    /** Parses a line; see {@link #usesCommas}. */
    public static FastTextLine parse(String line, boolean commas) {
        List<String> labels = new ArrayList<>();
        String text = (commas ? LABEL_BEFORE_COMMA : LABEL)
                .matcher(unwrap(line))
                .replaceAll(found -> {
                    labels.add(found.group(1));
                    return "";
                })
                .strip();
        if (text.startsWith(",")) {
            text = text.substring(1).strip();
        }
        if (commas) {
            text = unquote(text.endsWith(",") ? text.substring(0, text.length() - 1) : text);
        }
        return new FastTextLine(labels, text);
    }

    /** Concatenated files can have a byte order mark on any line. */
    private static String unwrap(String line) {
        return unquote(line.startsWith("\uFEFF") ? line.substring(1) : line);
    }

    /** Removes the quotes that a CSV writer puts around a value. */
    private static String unquote(String value) {
        boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        String inner = quoted ? value.substring(1, value.length() - 1) : value;
        return quoted && !inner.replace("\"\"", "").contains("\"") ? inner.replace("\"\"", "\"") : value;
    }
}
