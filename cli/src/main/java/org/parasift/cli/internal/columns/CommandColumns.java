package org.parasift.cli.internal.columns;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.parasift.cli.output.Console;
import org.parasift.io.internal.columns.ColumnChooser;
import org.parasift.io.internal.columns.ColumnRequest;
import org.parasift.io.internal.columns.InputTables;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.problem.CommandLineWording;
import picocli.CommandLine.Model.CommandSpec;

/** Connects a {@link ColumnChooser} to the options and the console of a command. */
public final class CommandColumns {
    private CommandColumns() {}

    /** Returns whether the user named the column of a field. */
    public static Predicate<Field> given(CommandSpec command) {
        return field -> command.commandLine() != null
                && command.commandLine().getParseResult().hasMatchedOption(CommandLineWording.option(field.setting()));
    }

    /** Creates a chooser that prints its notes. */
    public static ColumnChooser chooser(
            ColumnRequest request, ReadSettings options, UnaryOperator<ReadSettings> complete, Console console) {
        return new ColumnChooser(
                request, options, complete, notes -> notes.lines().forEach(console::complain));
    }

    /** Opens articles that accompany a command's main input. A text column other than the default is never replaced. */
    public static InputDocuments open(List<String> names, ReadSettings options, Console console) throws IOException {
        Predicate<Field> given = field -> field == Field.TEXT && !options.text().equals(field.usual());
        ColumnChooser chosen = chooser(
                        ColumnRequest.of(options, given, Map.of(), true), options, UnaryOperator.identity(), console)
                .examine(InputTables.files(names, options));
        return InputDocuments.open(names, chosen.forFiles(), console.in()).selectingColumns(chosen);
    }
}
