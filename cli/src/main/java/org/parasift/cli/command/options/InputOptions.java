package org.parasift.cli.command.options;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.command.ArticleOptions;
import org.parasift.cli.internal.columns.CommandColumns;
import org.parasift.cli.internal.columns.InputPreview;
import org.parasift.cli.output.Console;
import org.parasift.io.document.Format;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.columns.ColumnChooser;
import org.parasift.io.internal.columns.ColumnRequest;
import org.parasift.io.internal.columns.ColumnSelector;
import org.parasift.io.internal.columns.InputTables;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.ids.SharedIds;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.read.FolderFiles;
import org.parasift.io.internal.read.LineBatches;
import org.parasift.io.internal.write.OutputTarget;
import org.parasift.train.internal.data.TrainingColumns;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Options of commands that read articles from local files or standard input. */
public final class InputOptions extends ArticleOptions {
    private static final long serialVersionUID = 1;
    private static final long HEAP_PER_THREAD = 64 << 20;

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description = "Files, folders, or - for standard input. Compressed files are accepted.")
    private String[] names = {};

    @Option(
            names = "--threads",
            paramLabel = "N",
            description =
                    "Number of threads; does not affect the output (default: one per core, at most one per 64 MB of heap).")
    private int threads = (int) Math.min(
            Runtime.getRuntime().availableProcessors(), Runtime.getRuntime().maxMemory() / HEAP_PER_THREAD);

    @Option(
            names = "--largest-ratio",
            paramLabel = "N",
            description = "Reject files that decompress to more than N times their size (default: 200).")
    private int largestRatio = ReadSettings.DEFAULT.largestRatio();

    /** Whether a record without text is passed through. */
    public boolean emptyRows;

    /** Whether rows that may or may not be paragraphs are read as separate texts, because the command needs no context. */
    public boolean ambiguousRows;

    private boolean filesApart;
    private boolean waitsForPipes;

    private boolean onePerRecord;
    private boolean inContext;
    private boolean markdown;
    private transient List<String> outputs = List.of();

    private final transient InputPreview preview = new InputPreview();

    /** Null if the columns are selected by name alone. */
    private transient @Nullable ColumnChooser columns;

    /** Null if every record keeps its own id. */
    private transient @Nullable IdCheck idCheck;

    private transient SharedIds sharedIds = SharedIds.UNKNOWN;

    /** Returns the options with which a command reads articles, if it has them. */
    static Optional<InputOptions> of(CommandSpec command) {
        for (CommandSpec mixin : command.mixins().values()) {
            if (mixin.userObject() instanceof InputOptions input) {
                return Optional.of(input);
            }
        }
        return Optional.empty();
    }

    /** Leaves the command's own outputs out of the input folders. */
    void exclude(List<String> paths) {
        outputs = List.copyOf(paths);
    }

    /** Sets whether HTML is read with the structure that Markdown output requires. */
    public void readForMarkdown(boolean value) {
        markdown = value;
    }

    /** Reads every record as one text of one paragraph, even if it is blank or belongs to an article. */
    public void readWholeRecords() {
        onePerRecord = true;
        emptyRows = true;
    }

    /** Selects the columns by the values of the first rows. A stream is not examined until it is read. */
    public void selectColumns(CommandSpec command, Console console) throws IOException {
        selectColumns(Map.of(), command, console);
    }

    /** Also selects the training columns that a manifest lists, if the input has them and the command names no others. */
    public void selectColumns(Map<String, String> manifest, CommandSpec command, Console console) throws IOException {
        ReadSettings requested = super.readOptions();
        ColumnRequest request =
                ColumnRequest.of(requested, CommandColumns.given(command), TrainingColumns.in(manifest), !onePerRecord);
        columns = CommandColumns.chooser(request, requested, this::complete, console)
                .examine(InputTables.files(names(), complete(requested)));
    }

    /** Adds its article to each {@linkplain #readWholeRecords whole record} that is a paragraph. */
    public void readContext() {
        inContext = true;
    }

    /** Gives a unique id to each record whose own id other records have too. Call this once the columns are selected. */
    public void qualifyIds(IdCheck check, Console console) throws IOException {
        if (!check.isNeeded()) {
            return;
        }
        if (isRereadable()) { // so that not even the first record keeps a shared id
            try (InputDocuments documents = open(InputStream.nullInputStream())) {
                sharedIds = check.scan(documents);
            }
        }
        if (!sharedIds.isComplete()) {
            console.complain(
                    "too many ids to check that all differ (increase the heap size with PARASIFT_JAVA_OPTS=-Xmx8g)");
        }
        idCheck = check;
    }

    /** Returns whether the inputs can be read in advance, which a pipe cannot. */
    public boolean isRereadable() {
        Predicate<Path> stored = path -> Files.isRegularFile(path) || Files.isDirectory(path);
        return !names().contains(InputDocuments.STANDARD_INPUT)
                && names().stream().map(Path::of).allMatch(stored);
    }

    /** Returns standard input from its first byte. */
    public InputStream standardInput(Console console) {
        return preview.pipe(InputDocuments.STANDARD_INPUT).orElse(console.in());
    }

    /** Returns the output formats that keep the form of the inputs, each with an input that has it. Waits for a pipe. */
    public Map<OutputFormat, String> ownFormats(Console console) throws IOException {
        return preview.formats(names(), readOptions(), console.in());
    }

    /** Identifies the columns that were selected for an input after {@link #text} had described the run. */
    public String changesIn(String name) {
        return columns == null ? "" : columns.changesIn(name);
    }

    @Override
    public ReadSettings readOptions() {
        return columns == null ? complete(super.readOptions()) : columns.forFiles();
    }

    private ReadSettings complete(ReadSettings selected) {
        ReadSettings options = selected.withLargestRatio(Math.max(1, largestRatio))
                .withEmptyRows(emptyRows)
                .withAmbiguousRows(ambiguousRows)
                .withMarkdown(markdown)
                .withOutputs(outputs);
        if (!onePerRecord) {
            return options;
        }
        ReadSettings rows = options.withWhole(true).withBlankRows(true);
        return inContext && !rows.article().isEmpty() ? rows.withRowsInContext(true) : rows.withArticle("");
    }

    /** Returns the number of threads, at least 1. */
    public int threads() {
        return Math.max(1, threads);
    }

    /** Returns the files and folders as the user named them, without the logs that a shell lists with them for {@code *}. */
    public List<String> names() {
        List<String> inputs =
                Stream.of(names).filter(name -> !FolderFiles.isRemovalLog(name)).toList();
        return inputs.isEmpty() ? List.of(names) : inputs;
    }

    /** Prepares for an output. A JSON document is valid only at the end, and must know whether the input is one too. */
    public void readFor(OutputTarget target) {
        filesApart = target.scope() == OutputTarget.Scope.ONE_RECORD;
        waitsForPipes = target.format() == OutputFormat.JSON && target.choice() != OutputTarget.Choice.DEFAULT;
    }

    /** Returns what one output for all these inputs holds. */
    public OutputTarget.Scope scope() {
        return names().size() == 1 && !Files.isDirectory(Path.of(names().getFirst()))
                ? OutputTarget.Scope.ONE_FILE
                : OutputTarget.Scope.SEVERAL_FILES;
    }

    /** Describes the inputs and options, which must match to resume a run. */
    public String text() {
        return names() + " " + readOptions();
    }

    public InputDocuments open(Console console) throws IOException {
        return open(standardInput(console));
    }

    /** Opens the inputs with another stream as standard input. */
    public InputDocuments open(InputStream standardInput) throws IOException {
        InputDocuments.Opener files = name ->
                name.equals(InputDocuments.STANDARD_INPUT) || preview.pipe(name).isEmpty()
                        ? InputFiles.open(name, standardInput)
                        : preview.pipe(name).get();
        InputDocuments documents = InputDocuments.list(names(), readOptions(), files)
                .keepingFilesApart(filesApart)
                .waitingForPipes(waitsForPipes)
                .selectingColumns(columns == null ? ColumnSelector.UNCHECKED : columns);
        return idCheck == null ? documents : idCheck.applyTo(documents, sharedIds);
    }

    public boolean isLines() {
        return from().equals(Optional.of(Format.LINES));
    }

    public LineBatches openLines(Console console) {
        return new LineBatches(names(), readOptions(), console.in());
    }
}
