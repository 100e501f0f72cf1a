package org.parasift.io.internal.data;

import java.io.IOException;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.fasttext.FastTextLine;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Reads fastText training data: one text per line, with a {@code __label__NAME} token anywhere in it. A line with several
 * labels yields them as a JSON array.
 */
final class FastTextReader extends DataReader {
    private static final Pattern LABEL_AND_SPACE = Pattern.compile("__label__[^\\s,;|]++ ");

    private final boolean commas;
    private long line;

    FastTextReader(ByteWindow window, RecordOptions options, String head) {
        super(window, options);
        this.commas = FastTextLine.usesCommas(head);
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
            DataRecord record =
                    length > options.largest() ? failed(RecordOptions.tooLarge(options.largest())) : parse(length);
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
            return failed(e.problem());
        }
        if (content.isBlank()) {
            return null;
        }
        FastTextLine parsed = FastTextLine.parse(content, commas);
        Map<Field, String> values = new EnumMap<>(Field.class);
        values.put(Field.LABEL, cell(new LinkedHashSet<>(parsed.labels())));
        values.put(Field.TEXT, texts.of(parsed.text(), line));
        return new DataRecord(line, line, values, Optional.empty());
    }

    /** Returns one label as it is, and several as a JSON array. */
    static String cell(Set<String> labels) {
        return labels.size() < 2
                ? String.join("", labels)
                : labels.stream().map(JsonObject::quote).toList().toString();
    }

    private DataRecord failed(Problem problem) {
        return new DataRecord(line, line, Map.of(), Optional.of(problem));
    }
}
