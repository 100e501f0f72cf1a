package org.parasift.io.internal.columns;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.io.document.Format;
import org.parasift.io.internal.data.Field;
import org.parasift.io.internal.data.Notices;
import org.parasift.io.internal.document.ReadSettings;

/**
 * The {@link ColumnChoice} of several files that are read with the same options.
 *
 * @param changes the columns to read instead of the requested ones
 * @param recorded those of them that follow a model's training run
 * @param notices what else to tell the user
 * @param isShared false if the files disagree, so that each needs a choice of its own
 */
public record SharedChoice(Map<Field, String> changes, Map<Field, String> recorded, Notices notices, boolean isShared) {
    /** The choice that changes nothing. */
    static final SharedChoice NONE = new SharedChoice(Map.of(), Map.of(), new Notices(), true);

    /** If so many files need no change, the others are not opened. */
    private static final int EXAMINED_FILES = 20;

    private static final Set<Format> EXAMINED_AGAIN = Set.of(Format.CSV, Format.TSV, Format.JSONL);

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
        if (choices.values().stream().map(ColumnChoice::changes).distinct().count() > 1) {
            return new SharedChoice(Map.of(), Map.of(), new Notices(), false);
        }
        return choices.values().stream()
                .findFirst()
                .map(first -> new SharedChoice(first.changes(), first.recorded(), notes, true))
                .orElseGet(() -> new SharedChoice(Map.of(), Map.of(), notes, true));
    }

    /**
     * Returns whether a file is read with this choice. It may be one that was not examined. A second look would cost too much
     * for Parquet and Excel, and for the single records that {@code .json} files usually hold.
     */
    public boolean fits(String file, ReadSettings options, ColumnRequest request) throws IOException {
        boolean isCheap = Format.of(file).filter(EXAMINED_AGAIN::contains).isPresent() && !file.endsWith(".json");
        if (!isShared || !isCheap) {
            return isShared;
        }
        for (TableSource table : InputTables.files(List.of(file), options)) {
            ColumnChoice own = ColumnChoice.of(table, request);
            if (!own.changes().equals(changes)
                    && (!own.lacksTexts() || !own.changes().isEmpty())) {
                return false;
            }
        }
        return true;
    }

    /** Returns the notices as messages, each starting with the names of files. */
    public List<String> notes() {
        return notices.lines();
    }

    /** Returns the options with the changes, as if the user had named these columns. */
    public ReadSettings applyTo(ReadSettings requested) {
        ReadSettings options = requested;
        for (Map.Entry<Field, String> change : changes.entrySet()) {
            options = switch (change.getKey()) {
                case TEXT -> options.withText(change.getValue());
                case ARTICLE -> options.withArticle(change.getValue());
                case PARAGRAPH -> options.withParagraph(change.getValue());
                default -> options;
            };
        }
        return options;
    }
}
