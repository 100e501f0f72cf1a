package org.parasift.cli.internal.columns;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.ShellWords;
import org.parasift.io.internal.columns.ColumnChoice;
import org.parasift.io.internal.columns.ColumnRequest;
import org.parasift.io.internal.columns.SharedChoice;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.io.internal.data.Field;
import org.parasift.io.internal.data.MalformedDataException;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.train.internal.data.TrainingColumns;
import picocli.CommandLine.Model.CommandSpec;

/** Requests the columns that a command's options and its model name, and reports the {@link ColumnChoice}. */
public final class CommandColumns {
    private final ColumnRequest request;

    /** Combines the {@code requested} columns with those in a manifest, which is empty if there is no model. */
    public CommandColumns(Map<String, String> manifest, CommandSpec command, Map<Field, String> requested) {
        Set<Field> given = requested.keySet().stream()
                .filter(field -> isGiven(command, optionName(field)))
                .collect(Collectors.toSet());
        this.request = new ColumnRequest(requested, given, TrainingColumns.in(manifest));
    }

    /** Requests the columns of unlabelled input. */
    public CommandColumns(Map<String, String> manifest, CommandSpec command, ReadSettings options) {
        this(manifest, command, ColumnRequest.columnsOf(options));
    }

    /** Requests them without knowing the command, so that only a text column other than the default counts as given. */
    CommandColumns(ReadSettings options) {
        Set<Field> given = options.text().equals(Field.TEXT.usual()) ? Set.of() : Set.of(Field.TEXT);
        this.request = new ColumnRequest(ColumnRequest.columnsOf(options), given, Map.of());
    }

    private static boolean isGiven(CommandSpec command, String option) {
        return command.commandLine() != null
                && command.commandLine().getParseResult().hasMatchedOption(option);
    }

    ColumnRequest request() {
        return request;
    }

    /** Returns and reports the columns to read instead of the requested ones. They apply to all files. */
    SharedChoice select(List<TableSource> files, Console console) {
        SharedChoice choice = SharedChoice.of(files, request);
        if (!choice.recorded().isEmpty()) {
            console.complain(files.get(0).name() + ": read like the model's training data, with "
                    + ShellWords.line(options(choice.recorded())));
        }
        String label = request.sought().get(Field.LABEL);
        if (label != null && choice.isShared() && !choice.recorded().containsKey(Field.LABEL)) {
            console.complain(files.get(0).name() + ": the model was trained on the labels in column "
                    + MalformedDataException.quote(label) + ", which this file lacks");
        }
        choice.notes().forEach(console::complain);
        return choice;
    }

    /** Returns the options that select some columns. */
    static List<String> options(Map<Field, String> columns) {
        return columns.entrySet().stream()
                .flatMap(column -> option(column.getKey(), column.getValue()).stream())
                .toList();
    }

    /** A separate word that starts with - or @ would be taken for an option or a file of arguments. */
    private static List<String> option(Field field, String name) {
        return name.startsWith("-") || name.startsWith("@")
                ? List.of(optionName(field) + "=" + name)
                : List.of(optionName(field), name);
    }

    static String optionName(Field field) {
        return "--" + field.usual() + "-column";
    }
}
