package org.parasift.cli.internal.columns;

import java.nio.charset.Charset;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.ShellWords;
import org.parasift.io.document.Format;
import org.parasift.io.internal.columns.ColumnProfile;
import org.parasift.io.internal.columns.ColumnSurvey;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.columns.TrainingColumns;
import org.parasift.train.io.Charsets;
import org.parasift.train.io.Field;
import org.parasift.train.io.FieldNames;
import picocli.CommandLine.Model.CommandSpec;

/** Finds the columns of a model's training run in other files. The user's options take precedence. */
public final class ModelColumns {
    private final Map<Field, String> recorded;
    private final Map<Field, String> requested;

    /** Whether the training table was read by column numbers. */
    private final boolean numbered;

    /** Whether it was read as windows-1252, and the command names no charset. */
    private final boolean western;

    /** Takes from a manifest those of the {@code requested} columns for which the command has no option. */
    public ModelColumns(Map<String, String> manifest, CommandSpec command, Map<Field, String> requested) {
        this.requested = requested;
        this.recorded = TrainingColumns.in(manifest);
        this.numbered = isNumber(recorded.getOrDefault(Field.TEXT, ""));
        this.western = Charsets.WINDOWS_1252.name().equals(manifest.get(TrainingColumns.ENCODING))
                && !command.commandLine().getParseResult().hasMatchedOption("--encoding");
        recorded.keySet()
                .removeIf(field -> !requested.containsKey(field)
                        || command.commandLine().getParseResult().hasMatchedOption(optionName(field)));
    }

    /** Returns whether there is nothing to look for. */
    public boolean isEmpty() {
        return recorded.isEmpty() && !western;
    }

    /** Returns and reports the charset of the training run if all files seem to have it. Only one can be recognized. */
    public Optional<Charset> encoding(List<TableSource> files, Console console) {
        if (!western || files.isEmpty() || !files.stream().allMatch(TableSource::seemsWestern)) {
            return Optional.empty();
        }
        console.complain(files.get(0).name()
                + ": not UTF-8, read as windows-1252 like the model's training data (see --encoding)");
        return Optional.of(Charsets.WINDOWS_1252);
    }

    /** Returns the columns of the training run that all files have, and reports them. */
    public Map<Field, String> select(List<TableSource> files, Console console) {
        if (recorded.isEmpty() || files.isEmpty()) {
            return Map.of();
        }
        String name = files.get(0).name();
        Map<Field, String> found = findIn(files.get(0));
        for (TableSource file : files.subList(1, files.size())) {
            if (!findIn(file).equals(found)) {
                console.complain(name + " and " + file.name()
                        + " have different columns, so those of the training run are not used ("
                        + ShellWords.line(options(recorded)) + ")");
                return Map.of();
            }
        }
        if (!found.isEmpty()) {
            console.complain(name + ": read like the model's training data, with " + ShellWords.line(options(found)));
        }
        String label = recorded.get(Field.LABEL);
        if (label != null && !found.containsKey(Field.LABEL)) {
            console.complain(name + ": the model was trained on the labels in column " + InputException.quote(label)
                    + ", which this file lacks");
        }
        return found;
    }

    private Map<Field, String> findIn(TableSource file) {
        Map<Field, String> found = new EnumMap<>(Field.class);
        textIn(file).ifPresent(name -> found.put(Field.TEXT, name));
        String text = found.getOrDefault(Field.TEXT, requested.getOrDefault(Field.TEXT, Field.TEXT.usual()));
        if (numbered && !(isNumber(text) && text.equals(recorded.getOrDefault(Field.TEXT, text)))) {
            return found; // the other numbers belong to another layout
        }
        recorded.forEach((field, name) -> {
            // A column that was turned off matters only where it would be read. File order needs an article column.
            Field sought = name.isEmpty() && field == Field.PARAGRAPH ? Field.ARTICLE : field;
            String column = name.isEmpty() ? found.getOrDefault(sought, requested.getOrDefault(sought, "")) : name;
            if (field != Field.TEXT && file.has(Map.of(Field.TEXT, text, sought, column))) {
                found.put(field, name);
            }
        });
        return found;
    }

    private Optional<String> textIn(TableSource file) {
        return Optional.ofNullable(recorded.get(Field.TEXT))
                .flatMap(name -> numbered ? textNumber(file, name) : Optional.of(name))
                .filter(name -> file.has(Map.of(Field.TEXT, name)));
    }

    /** Almost any file has a column with a given number, so its values must be texts. Without the labels, it may have moved. */
    private static Optional<String> textNumber(TableSource file, String number) {
        ColumnSurvey survey = ColumnSurvey.ofFirstRows(file);
        boolean isTable = survey.isTabSeparated()
                || Format.of(file.name())
                        .filter(Set.of(Format.CSV, Format.TSV, Format.XLSX, Format.PARQUET)::contains)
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
        return texts.size() == 1 ? Optional.of(texts.get(0)) : Optional.empty();
    }

    private static boolean isNumber(String name) {
        return new FieldNames(Map.of(Field.TEXT, name)).isNumbered();
    }

    /** Returns the options that select some columns. */
    static List<String> options(Map<Field, String> columns) {
        return columns.entrySet().stream()
                .flatMap(column -> option(column.getKey(), column.getValue()).stream())
                .toList();
    }

    /** A separate word that starts with - or @ would be taken for an option or a file of arguments. */
    static List<String> option(Field field, String name) {
        return name.startsWith("-") || name.startsWith("@")
                ? List.of(optionName(field) + "=" + name)
                : List.of(optionName(field), name);
    }

    static String optionName(Field field) {
        return "--" + field.usual() + "-column";
    }
}
