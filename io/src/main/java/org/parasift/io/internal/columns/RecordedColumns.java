package org.parasift.io.internal.columns;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.parasift.io.document.Format;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.files.FormatKind;

/** Finds the columns of a model's training run in another file. */
final class RecordedColumns {
    private RecordedColumns() {}

    /** Returns those that the file has, in a new mutable map. */
    static Map<Field, String> in(TableSource file, ColumnRequest request) {
        Map<Field, String> recorded = request.sought();
        Map<Field, String> found = new EnumMap<>(Field.class);
        Optional.ofNullable(recorded.get(Field.TEXT))
                .flatMap(name -> isNumber(name) ? textNumber(file, name) : Optional.of(name))
                .filter(name -> file.has(Map.of(Field.TEXT, name)))
                .ifPresent(name -> found.put(Field.TEXT, name));
        String text = request.with(found).getOrDefault(Field.TEXT, Field.TEXT.usual());
        boolean numbered = isNumber(request.recorded().getOrDefault(Field.TEXT, ""));
        if (numbered && !(isNumber(text) && text.equals(recorded.getOrDefault(Field.TEXT, text)))) {
            return found; // the other numbers belong to another layout
        }
        recorded.forEach((field, name) -> {
            // A column that was turned off matters only where it would be read. File order needs an article column.
            Field sought = name.isEmpty() && field == Field.PARAGRAPH ? Field.ARTICLE : field;
            String column = name.isEmpty() ? request.with(found).getOrDefault(sought, "") : name;
            if (field != Field.TEXT && file.has(Map.of(Field.TEXT, text, sought, column))) {
                found.put(field, name);
            }
        });
        return found;
    }

    /** Almost any file has a column with a given number, so its values must be texts. Without the labels, it may have moved. */
    private static Optional<String> textNumber(TableSource file, String number) {
        ColumnSurvey survey = ColumnSurvey.ofAnyColumns(file, ColumnSurvey::isFullSample);
        boolean isTable = survey.isTabSeparated()
                || Format.of(file.name())
                        .filter(FormatKind.formats(FormatKind.TABLE)::contains)
                        .isPresent()
                || !survey.labelCandidates().isEmpty();
        if (!isTable || file.has(Map.of(Field.TEXT, Field.TEXT.usual()))) {
            return Optional.empty();
        }
        List<String> texts =
                survey.textCandidates().stream().map(ColumnProfile::name).toList();
        if (texts.contains(number)) {
            return Optional.of(number);
        }
        return texts.size() == 1 ? Optional.of(texts.getFirst()) : Optional.empty();
    }

    private static boolean isNumber(String name) {
        return new FieldNames(Map.of(Field.TEXT, name)).isNumbered();
    }
}
