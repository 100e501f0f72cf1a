package org.parasift.io.internal.columns;

import static org.parasift.train.io.MalformedDataException.quote;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.parasift.io.document.Format;
import org.parasift.io.document.ReadOptions;
import org.parasift.train.io.Field;
import org.parasift.train.io.Notices;

/**
 * The {@link ColumnChoice} of several files that are read with the same options. It applies only if they agree.
 *
 * @param changes the columns to read instead of the requested ones
 * @param recorded those of them that follow a model's training run
 * @param notes what else to tell the user, each starting with the names of files
 */
public record SharedChoice(Map<Field, String> changes, Map<Field, String> recorded, List<String> notes) {
    /** If so many files need no change, the others are not opened. */
    private static final int EXAMINED_FILES = 20;

    /** Examines the files. */
    public static SharedChoice of(List<TableSource> files, ColumnRequest request) {
        Map<String, ColumnChoice> choices = new LinkedHashMap<>();
        Notices notes = new Notices();
        boolean changed = false;
        int left = EXAMINED_FILES;
        for (int i = 0; i < files.size() && (changed || left > 0); i++) {
            String name = files.get(i).name();
            // Opening a Parquet file copies it, and the parts of a data set have the same columns.
            left = Format.of(name).equals(Optional.of(Format.PARQUET)) ? 0 : left - 1;
            ColumnChoice choice = ColumnChoice.of(files.get(i), request);
            choice.notes().forEach(note -> notes.add(note, name));
            if (!choice.lacksTexts() || !choice.changes().isEmpty()) {
                choices.put(name, choice);
            }
            changed |= !choice.changes().isEmpty();
        }
        return choices.entrySet().stream()
                .filter(file -> !file.getValue().changes().isEmpty())
                .findFirst()
                .map(file -> following(file.getKey(), file.getValue(), choices, notes))
                .orElseGet(() -> new SharedChoice(Map.of(), Map.of(), notes.lines()));
    }

    /** Returns the options with the changes, as if the user had named these columns. */
    public ReadOptions applyTo(ReadOptions requested) {
        String article = changes.getOrDefault(Field.ARTICLE, requested.article());
        String paragraph = changes.getOrDefault(Field.PARAGRAPH, requested.paragraph());
        boolean regrouped = !article.equals(requested.article()) || !paragraph.equals(requested.paragraph());
        return requested
                .withText(changes.getOrDefault(Field.TEXT, requested.text()))
                .withArticle(article)
                .withParagraph(paragraph)
                .withJoined(requested.joined() || regrouped);
    }

    private static SharedChoice following(
            String name, ColumnChoice first, Map<String, ColumnChoice> choices, Notices notes) {
        for (Map.Entry<String, ColumnChoice> other : choices.entrySet()) {
            if (!other.getValue().changes().equals(first.changes())) {
                String options = first.changes().entrySet().stream()
                        .map(column -> "--" + column.getKey().usual() + "-column " + quote(column.getValue()))
                        .collect(Collectors.joining(" "));
                String note = name + " and " + other.getKey() + " have different columns, so both are read with the"
                        + " default names; in a run of its own, the first is read with " + options;
                return new SharedChoice(Map.of(), Map.of(), List.of(note));
            }
        }
        return new SharedChoice(first.changes(), first.recorded(), notes.lines());
    }
}
