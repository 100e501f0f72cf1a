package org.parasift.cli.internal.columns;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.parasift.cli.output.Console;
import org.parasift.io.internal.columns.ColumnSelector;
import org.parasift.io.internal.columns.InputTables;
import org.parasift.io.internal.columns.SharedChoice;
import org.parasift.io.internal.columns.StreamColumns;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;

/**
 * The columns of unlabelled input. Files share theirs if they agree. Each stream gets its own when its turn comes, so
 * the output is locked before anything waits for input, and a writer may fill several pipes one after another.
 */
public final class InputColumns implements ColumnSelector {
    private final CommandColumns columns;
    private final ReadSettings requested;
    private final UnaryOperator<ReadSettings> complete;
    private final Console console;
    private final Choice files;

    /** The choices for the inputs that do not share that of the files. */
    private final Map<String, Choice> own = new ConcurrentHashMap<>();

    private record Choice(SharedChoice columns, ReadSettings options) {}

    /** Examines the files. {@code complete} adds the command's other options to those that were chosen for a stream. */
    public InputColumns(
            CommandColumns columns,
            List<TableSource> tables,
            ReadSettings requested,
            UnaryOperator<ReadSettings> complete,
            Console console) {
        this.columns = columns;
        this.requested = requested;
        this.complete = complete;
        this.console = console;
        this.files = choose(tables);
    }

    /** Opens articles that accompany a command's main input. A text column other than the default is never replaced. */
    public static InputDocuments open(List<String> names, ReadSettings options, Console console) throws IOException {
        InputColumns chosen = new InputColumns(
                new CommandColumns(options), InputTables.files(names, options), options, same -> same, console);
        return InputDocuments.open(names, chosen.forFiles(), console.in()).selectingColumns(chosen);
    }

    private Choice choose(List<TableSource> tables) {
        SharedChoice choice = columns.select(tables, console);
        return new Choice(choice, choice.applyTo(requested));
    }

    /** Returns the requested options with the columns of the files. */
    public ReadSettings forFiles() {
        return files.options();
    }

    /** Returns whether anything has been reported about the columns of the files. */
    public boolean hasNotesOnFiles() {
        return !files.columns().notes().isEmpty();
    }

    /** Returns whether all files can be read with {@link #forFiles}. */
    public boolean isShared() {
        return files.columns().isShared();
    }

    @Override
    public Selection select(String name, InputStream bytes, ReadSettings options) throws IOException {
        boolean isPipe = InputTables.isPipe(name);
        if (!InputTables.mayHaveColumns(options.format())
                || (!isPipe && files.columns().fits(name, options, columns.request()))) {
            return new Selection(bytes, options);
        }
        InputStream whole = bytes;
        // A command that needs two readings opens a file, or a copy of standard input, again.
        if (isPipe && (!name.equals(InputDocuments.STANDARD_INPUT) || !own.containsKey(name))) {
            whole = StreamColumns.open(
                    name, bytes, options, columns.request(), start -> own.put(name, choose(List.of(start))));
        } else if (!own.containsKey(name)) {
            own.put(name, choose(InputTables.files(List.of(name), options)));
        }
        return new Selection(whole, complete.apply(choiceOf(name).options()));
    }

    @Override
    public boolean hasWarned(String name) {
        return !choiceOf(name).columns().notes().isEmpty();
    }

    /** Identifies the columns that were changed for a stream, which must match to resume a run. Empty if there are none. */
    public String changesIn(String name) {
        Choice stream = own.get(name);
        return stream == null || stream.columns().changes().isEmpty()
                ? ""
                : " " + stream.columns().changes().toString().hashCode();
    }

    private Choice choiceOf(String name) {
        return own.getOrDefault(name, files);
    }
}
