package org.parasift.train.io;

import java.io.IOException;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads fastText training data: one text per line, with a {@code __label__NAME} token anywhere in it. A line with several
 * labels yields them as a JSON array.
 */
final class FastTextReader extends DataReader {
    private static final Pattern LABEL = Pattern.compile("(?<!\\S)__label__(\\S++)");

    /** For a CSV file without a header, in which a comma follows the label. */
    private static final Pattern LABEL_BEFORE_COMMA = Pattern.compile("(?<![^\\s,])__label__([^\\s,]++)");

    private static final Pattern LABEL_AND_SPACE = Pattern.compile("__label__[^\\s,;|]++ ");

    private final Pattern label;
    private long line;

    FastTextReader(ByteWindow window, RecordOptions options, String head) {
        super(window, options);
        List<String> tokens =
                LABEL.matcher(head).results().map(found -> found.group(1)).toList();
        boolean commas = tokens.stream().limit(Math.max(1, tokens.size() - 1)).allMatch(token -> token.contains(","));
        this.label = commas ? LABEL_BEFORE_COMMA : LABEL;
    }

    /** Returns whether a line has a fastText label. */
    static boolean hasLabel(String line) {
        return LABEL_BEFORE_COMMA.matcher(unquote(line)).find();
    }

    /** Returns whether a line begins with a label and a space, which a table row is unlikely to do. */
    static boolean beginsWithLabel(String line) {
        return LABEL_AND_SPACE.matcher(line).lookingAt();
    }

    @Override
    public @Nullable DataRecord next() throws IOException {
        while (window.size() > 0 || window.fill()) {
            line++;
            int length = lineLength();
            DataRecord record = length > options.largest()
                    ? record(Map.of(), RecordOptions.tooLarge(options.largest()))
                    : parse(length);
            skipLine();
            if (record != null) {
                return record;
            }
        }
        return null;
    }

    /** Returns the length of the current line, reading no further than the record size limit. */
    private int lineLength() throws IOException {
        int length = 0;
        while (length <= options.largest() && (length < window.size() || window.fill()) && !window.isLineEnd(length)) {
            length++;
        }
        return length;
    }

    private void skipLine() throws IOException {
        while ((window.size() > 0 || window.fill()) && !window.isLineEnd(0)) {
            window.pass(window.start() + 1);
        }
        for (char end : new char[] {'\r', '\n'}) {
            if ((window.size() > 0 || window.fill()) && window.bytes()[window.start()] == end) {
                window.pass(window.start() + 1);
            }
        }
    }

    /** Returns null for a blank line. */
    private @Nullable DataRecord parse(int length) {
        String content;
        try {
            content = decode(window.start() + length, window.offset(window.start()), line);
        } catch (MalformedDataException e) {
            return record(Map.of(), String.valueOf(e.getMessage()));
        }
        if (content.isBlank()) {
            return null;
        }
        // Concatenated files can have a byte order mark on any line.
        content = unquote(content.startsWith("\uFEFF") ? content.substring(1) : content);
        Set<String> labels = new LinkedHashSet<>();
        String text = label.matcher(content)
                .replaceAll(found -> {
                    labels.add(found.group(1));
                    return "";
                })
                .strip();
        if (text.startsWith(",")) {
            text = text.substring(1).strip();
        }
        if (label.equals(LABEL_BEFORE_COMMA)) {
            text = unquote(text.endsWith(",") ? text.substring(0, text.length() - 1) : text);
        }
        Map<Field, String> values = new EnumMap<>(Field.class);
        values.put(Field.LABEL, cell(labels));
        values.put(Field.TEXT, texts.of(text, line));
        return record(values, "");
    }

    /** Returns one label as it is, and several as a JSON array. */
    static String cell(Set<String> labels) {
        return labels.size() < 2
                ? String.join("", labels)
                : labels.stream().map(JsonObject::quote).toList().toString();
    }

    /** Removes the quotes that a CSV writer puts around a value. */
    private static String unquote(String value) {
        boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        String inner = quoted ? value.substring(1, value.length() - 1) : value;
        return quoted && !inner.replace("\"\"", "").contains("\"") ? inner.replace("\"\"", "\"") : value;
    }

    private DataRecord record(Map<Field, String> values, String wrong) {
        return new DataRecord(line, line, values, wrong, Optional.empty(), "");
    }
}
