package org.parasift.train.corpus;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.train.internal.text.SeveralLabels;

/**
 * A record whose list of labels may have one for each line of its text, as in {@code {"text": ["A", "B", "C"], "labels":
 * [1, 1, 0]}}.
 */
record LineLabels(DataRecord record, Example.Metadata metadata, List<String> labels) {
    /** Returns empty unless the label of the record is a list. */
    static Optional<LineLabels> of(DataRecord record, Example.Metadata metadata) {
        String cell = record.text(Field.LABEL);
        if (record.json().isPresent() && cell.matches("-?[0-9]+|true|false")) {
            // The JSON reader unwraps a list of one number.
            boolean listOfLines = written(record).startsWith("[");
            return listOfLines ? Optional.of(new LineLabels(record, metadata, List.of(cell))) : Optional.empty();
        }
        return cell.startsWith("[") && !SeveralLabels.isNested(cell)
                ? SeveralLabels.sequence(cell).map(labels -> new LineLabels(record, metadata, labels))
                : Optional.empty();
    }

    /**
     * Returns whether the lists of a file label lines. Most must be as long as their texts, and one must repeat one of
     * several labels, which a list of a text's topics never does.
     */
    static boolean areOfLines(List<LineLabels> lists) {
        return lists.stream().anyMatch(list -> list.repeatsOneOfSeveral() && list.fits())
                && 2 * lists.stream().filter(LineLabels::fits).count() > lists.size();
    }

    private boolean repeatsOneOfSeveral() {
        int distinct = Set.copyOf(labels).size();
        return distinct > 1 && distinct < labels.size();
    }

    private boolean fits() {
        return lines().size() == labels.size();
    }

    /** Returns one record per line. Throws {@link MalformedDataException} if there are more or fewer labels. */
    List<DataRecord> paragraphs() {
        List<String> lines = lines();
        if (lines.size() != labels.size()) {
            throw new MalformedDataException(
                    record.line(),
                    labels.size() + " labels for " + lines.size() + " lines",
                    "one label per line, as in the other records");
        }
        List<DataRecord> paragraphs = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            Map<Field, String> values = new EnumMap<>(record.values());
            values.put(Field.TEXT, lines.get(i));
            values.put(Field.LABEL, labels.get(i));
            paragraphs.add(new DataRecord(record.line(), record.number(), values, Optional.empty()));
        }
        return paragraphs;
    }

    /** Prefers the list as it is written, because the joined text lacks its blank elements. */
    private List<String> lines() {
        String text = record.text(Field.TEXT);
        String written = written(record);
        if (written.startsWith("[") && !SeveralLabels.isNested(written)) {
            Optional<List<String>> elements = SeveralLabels.sequence(written);
            if (elements.isPresent()) {
                return elements.get();
            }
        }
        List<String> all = text.lines().toList();
        return all.size() == labels.size()
                ? all
                : all.stream().filter(line -> !line.isBlank()).toList();
    }

    private static String written(DataRecord record) {
        return record.json()
                .map(json -> json.line().substring(json.start(), json.end()))
                .orElse(record.text(Field.TEXT));
    }
}
