package org.parasift.train.internal.data;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.problem.Problem;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.CsvColumns;

/** Adapts the columns of the first file of a training run to a further file, which may have the default names instead. */
public final class FurtherColumns {
    private static final Map<Field, String> USUAL =
            Map.of(Field.TEXT, Field.TEXT.usual(), Field.LABEL, Field.LABEL.usual());

    private FurtherColumns() {}

    /**
     * Returns the options of the first file, with the default name for each column that this file lacks.
     *
     * @param given the fields whose columns the user named. A text or label among them is replaced only by a column that exists.
     * @param notes is told when that happens
     */
    public static CorpusOptions of(TableSource file, CorpusOptions first, Set<Field> given, Consumer<Problem> notes) {
        if (first.columns().equals(CsvColumns.USUAL)) {
            return first;
        }
        Map<Field, String> columns = TrainingColumns.byField(first.columns());
        Map<Field, String> changes = new EnumMap<>(Field.class);
        // Any table has a column with a small number, so only a header shows that the numbers do not apply.
        boolean hasOtherLayout = new FieldNames(columns).isNumbered() && file.has(USUAL);
        String text = first.columns().text();
        if (hasOtherLayout || !file.has(Map.of(Field.TEXT, text))) {
            text = Field.TEXT.usual();
        }
        for (Map.Entry<Field, String> column : columns.entrySet()) {
            Field field = column.getKey();
            String name = column.getValue();
            if (name.isEmpty() || name.equals(field.usual()) || (!hasOtherLayout && has(file, text, field, name))) {
                continue;
            }
            if (given.contains(field)) {
                if (USUAL.containsKey(field) && !has(file, text, field, field.usual())) {
                    continue; // reading fails, and lists the candidates
                }
                String cause = "no column " + quote(name) + ", so the default name " + quote(field.usual())
                        + " applies to this file";
                notes.accept(Problem.of(cause).at(file.name()));
            }
            changes.put(field, field.usual());
        }
        return TrainingColumns.replace(first, changes);
    }

    private static boolean has(TableSource file, String text, Field field, String name) {
        return file.has(field == Field.TEXT ? Map.of(field, name) : Map.of(Field.TEXT, text, field, name));
    }
}
