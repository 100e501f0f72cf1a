package org.parasift.io.internal.columns;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.stream.Notices;

/**
 * Chooses the columns of all inputs of a run. Files that lead to the same choice share it. A stream is examined only when it is
 * read, so the output is locked before anything waits for input, and a writer may fill several pipes one after another.
 */
public final class ColumnChooser implements ColumnSelector {
    private static final Set<Format> CHEAP_TO_OPEN = Set.of(Format.CSV, Format.TSV, Format.JSONL);

    private final ColumnRequest request;
    private final UnaryOperator<ReadSettings> complete;
    private final ReadSettings requested;
    private final Consumer<Notices> report;
    private final Set<String> examined = new HashSet<>();

    /** The choices for the inputs that do not share that of the files. */
    private final Map<String, ColumnChoice> own = new ConcurrentHashMap<>();

    private ColumnChoice shared = ColumnChoice.NONE;
    private boolean isShared = true;
    private boolean hasLocalNames;

    /** Creates a chooser for streams. {@code complete} adds a command's other options to those with the chosen columns. */
    public ColumnChooser(
            ColumnRequest request,
            ReadSettings requested,
            UnaryOperator<ReadSettings> complete,
            Consumer<Notices> report) {
        this.request = request;
        this.requested = requested;
        this.complete = complete;
        this.report = report;
    }

    /** Creates the chooser of a Java program for local files, folders and pipes. Without any names, every input is a stream. */
    public static ColumnChooser ofLibrary(List<String> localNames, ReadSettings options, Notices notices)
            throws IOException {
        ColumnRequest request = ColumnRequest.of(options, options::isGiven, Map.of(), true);
        ColumnChooser chooser = new ColumnChooser(request, options, UnaryOperator.identity(), notices::addAll);
        return localNames.isEmpty() ? chooser : chooser.examine(InputTables.files(localNames, options));
    }

    /** Examines the files that represent the input, and makes {@link #select} treat names as local paths. */
    public ColumnChooser examine(List<TableSource> files) {
        hasLocalNames = true;
        Notices notes = new Notices();
        Set<Map<?, ?>> different = new HashSet<>();
        for (TableSource file : files) {
            examined.add(file.name());
            ColumnChoice choice = ColumnChoice.of(file, request);
            choice.notes().forEach(note -> notes.add(note, file.name()));
            if (!choice.isIndifferent()) {
                different.add(choice.changes());
                shared = choice;
            }
            // Opening a Parquet file copies it, and the parts of a data set have the same columns.
            boolean isEnough = examined.size() >= InputTables.PER_FOLDER
                    || Format.of(file.name()).equals(Optional.of(Format.PARQUET));
            if (isEnough && different.stream().allMatch(Map::isEmpty)) {
                break;
            }
        }
        isShared = different.size() <= 1;
        shared = isShared ? new ColumnChoice(shared.changes(), notes.problems()) : ColumnChoice.NONE;
        report.accept(isShared ? notes : new Notices());
        return this;
    }

    /** Returns whether all files can be read with {@link #forFiles}. */
    public boolean isShared() {
        return isShared;
    }

    /** Returns the options with the columns of the files. */
    public ReadSettings forFiles() {
        return complete.apply(shared.applyTo(requested));
    }

    @Override
    public Selection select(String name, InputStream bytes, ReadSettings options) throws IOException {
        InputStream whole = bytes;
        // A command that needs two readings opens a file, or a copy of standard input, again.
        boolean isPipe = !hasLocalNames || InputTables.isPipe(name);
        boolean isKnown = own.containsKey(name) && (!isPipe || name.equals(InputFiles.STANDARD_INPUT));
        if (!isKnown && isPipe && InputTables.mayHaveColumns(options.format())) {
            whole = StreamColumns.open(name, bytes, options, request, choice -> keep(name, choice));
        } else if (!isKnown && (!isShared || needsOwnLook(name))) {
            for (TableSource file : InputTables.files(List.of(name), options)) {
                ColumnChoice choice = ColumnChoice.of(file, request);
                if (!isShared || !(choice.isIndifferent() || choice.changes().equals(shared.changes()))) {
                    keep(name, choice);
                }
            }
        }
        return new Selection(
                whole, complete.apply(own.getOrDefault(name, shared).applyTo(requested)));
    }

    /** A look at every file would cost too much for Parquet and Excel, and for the single records of {@code .json} files. */
    private boolean needsOwnLook(String file) {
        return !examined.contains(file)
                && Format.of(file).filter(CHEAP_TO_OPEN::contains).isPresent()
                && !file.endsWith(".json");
    }

    private void keep(String name, ColumnChoice choice) {
        own.put(name, choice);
        Notices notes = new Notices();
        choice.notes().forEach(note -> notes.add(note, InputFiles.shown(name)));
        report.accept(notes);
    }

    @Override
    public boolean hasWarned(String name) {
        return !own.getOrDefault(name, shared).notes().isEmpty();
    }

    /** Returns whether anything has been reported about the columns of the files. */
    public boolean hasNotesOnFiles() {
        return !shared.notes().isEmpty();
    }

    /** Identifies the columns that were changed for a stream, which must match to resume a run. Empty if there are none. */
    public String changesIn(String name) {
        Map<?, ?> changes = own.getOrDefault(name, ColumnChoice.NONE).changes();
        return changes.isEmpty() ? "" : " " + changes.toString().hashCode();
    }
}
