package org.parasift.io.internal.job;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.columns.ColumnChooser;
import org.parasift.io.internal.columns.ColumnRequest;
import org.parasift.io.internal.columns.ColumnSelector;
import org.parasift.io.internal.columns.InputTables;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.ids.SharedIds;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.read.FolderFiles;
import org.parasift.io.internal.read.LineBatches;
import org.parasift.io.internal.write.OutputTarget;

/** The files, folders or standard input of a job, and how they are read. The setters come before the first reading. */
public final class JobInput {
    private final JobContext context;
    private final List<String> names;
    private final Predicate<Field> isNamed;
    private final int threads;
    private final boolean strict;
    private ReadSettings requested;

    private boolean emptyRows;
    private boolean ambiguousRows;
    private boolean filesApart;
    private boolean waitsForPipes;

    private boolean onePerRecord;
    private boolean inContext;
    private boolean markdown;
    private List<String> outputs = List.of();

    private final InputPreview preview = new InputPreview();

    /** Null if the columns are selected by name alone. */
    private @Nullable ColumnChooser columns;

    /** Null if every record keeps its own id. */
    private @Nullable IdCheck idCheck;

    private SharedIds sharedIds = SharedIds.UNKNOWN;

    /**
     * Describes an input.
     *
     * @param isNamed selects the fields whose columns the user has named
     * @param strict whether the first failed record ends the job
     */
    public JobInput(
            JobContext context,
            List<String> names,
            ReadSettings requested,
            Predicate<Field> isNamed,
            int threads,
            boolean strict) {
        // A shell lists the logs of earlier runs with the inputs for *.
        List<String> inputs =
                names.stream().filter(name -> !FolderFiles.isRemovalLog(name)).toList();
        this.context = context;
        this.names = inputs.isEmpty() ? List.copyOf(names) : inputs;
        this.requested = requested;
        this.isNamed = isNamed;
        this.threads = threads;
        this.strict = strict;
    }

    public JobContext context() {
        return context;
    }

    /** Returns the files and folders as the user named them. */
    public List<String> names() {
        return names;
    }

    int threads() {
        return threads;
    }

    boolean strict() {
        return strict;
    }

    boolean lenient() {
        return requested.lenient();
    }

    /** Passes a record without text through. */
    public void readEmptyRows() {
        emptyRows = true;
    }

    /** Reads rows that may or may not be paragraphs as separate texts, for a command that needs no context. */
    public void readAmbiguousRows() {
        ambiguousRows = true;
    }

    /** Reads table and JSON texts in the same way as the training texts that a manifest describes. */
    public void readFor(Map<String, String> manifest) {
        requested = requested.forModel(manifest);
    }

    /** Leaves the command's own outputs out of the input folders. */
    public void exclude(List<String> paths) {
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
    public void selectColumns() throws IOException {
        selectColumns(Map.of());
    }

    /** Also selects the columns that a model was trained on, if the input has them and the user names no others. */
    public void selectColumns(Map<Field, String> trained) throws IOException {
        ColumnRequest request = ColumnRequest.of(requested, isNamed, trained, !onePerRecord);
        columns = new ColumnChooser(
                        request,
                        requested,
                        this::complete,
                        notes -> notes.lines().forEach(context::complain))
                .examine(InputTables.files(names, complete(requested)));
    }

    /** Adds its article to each {@linkplain #readWholeRecords whole record} that is a paragraph. */
    public void readContext() {
        inContext = true;
    }

    /** Gives a unique id to each record whose own id other records have too. Call this once the columns are selected. */
    public void qualifyIds(IdCheck check) throws IOException {
        if (!check.isNeeded()) {
            return;
        }
        if (isRereadable()) { // so that not even the first record keeps a shared id
            try (InputDocuments documents = open(InputStream.nullInputStream())) {
                sharedIds = check.scan(documents);
            }
        }
        if (!sharedIds.isComplete()) {
            context.complain(Problem.of("too many ids to check that all differ").withRemedy(Phrase.LARGER_HEAP));
        }
        idCheck = check;
    }

    /** Returns whether the inputs can be read in advance, which a pipe cannot. */
    public boolean isRereadable() {
        return names.stream().allMatch(InputFiles::isRereadable);
    }

    /** Returns standard input from its first byte. */
    InputStream standardInput() {
        return preview.pipe(InputDocuments.STANDARD_INPUT).orElse(context.in());
    }

    /** Returns the output formats that keep the form of the inputs, each with an input that has it. Waits for a pipe. */
    public Map<OutputFormat, String> ownFormats() throws IOException {
        return preview.formats(names, readOptions(), context.in());
    }

    /** Identifies the columns that were selected for an input after {@link #text} had described the run. */
    String changesIn(String name) {
        return columns == null ? "" : columns.changesIn(name);
    }

    /** Returns the settings with which the input is read. */
    public ReadSettings readOptions() {
        return columns == null ? complete(requested) : columns.forFiles();
    }

    private ReadSettings complete(ReadSettings selected) {
        ReadSettings options = selected.withEmptyRows(emptyRows)
                .withAmbiguousRows(ambiguousRows)
                .withMarkdown(markdown)
                .withOutputs(outputs);
        if (!onePerRecord) {
            return options;
        }
        ReadSettings rows = options.withWhole(true).withBlankRows(true);
        return inContext && !rows.article().isEmpty() ? rows.withRowsInContext(true) : rows.withArticle("");
    }

    /** Prepares for an output. A JSON document is valid only at the end, and must know whether the input is one too. */
    public void readFor(OutputTarget target) {
        filesApart = target.scope() == OutputTarget.Scope.ONE_RECORD;
        waitsForPipes = target.format() == OutputFormat.JSON && target.choice() != OutputTarget.Choice.DEFAULT;
    }

    /** Returns what one output for all these inputs holds. */
    public OutputTarget.Scope scope() {
        return names.size() == 1 && !Files.isDirectory(Path.of(names.getFirst()))
                ? OutputTarget.Scope.ONE_FILE
                : OutputTarget.Scope.SEVERAL_FILES;
    }

    /** Describes the inputs and options, which must match to resume a run. */
    public String text() {
        return names + " " + readOptions();
    }

    public InputDocuments open() throws IOException {
        return open(standardInput());
    }

    /** Opens the inputs with another stream as standard input. */
    InputDocuments open(InputStream standardInput) throws IOException {
        InputDocuments.Opener files = name ->
                name.equals(InputDocuments.STANDARD_INPUT) || preview.pipe(name).isEmpty()
                        ? InputFiles.open(name, standardInput)
                        : preview.pipe(name).get();
        InputDocuments documents = InputDocuments.list(names, readOptions(), files)
                .keepingFilesApart(filesApart)
                .waitingForPipes(waitsForPipes)
                .selectingColumns(columns == null ? ColumnSelector.UNCHECKED : columns);
        return idCheck == null ? documents : idCheck.applyTo(documents, sharedIds);
    }

    /** Passes on every article. An unreadable record is reported and skipped, or ends a strict job. */
    public void read(Consumer<InputDocument.Text> articles) throws IOException {
        try (InputDocuments documents = open()) {
            while (documents.hasNext()) {
                InputDocument document = documents.next();
                context.counts().add(1);
                switch (document) {
                    case InputDocument.Text text -> articles.accept(text);
                    case InputDocument.Failed failed when strict -> throw new ProblemException(failed.problem());
                    case InputDocument.Failed failed -> {
                        context.counts().fail(failed.problem());
                        context.complain(failed.problem().in(context.wording()) + " (skipped)");
                    }
                }
            }
            context.tell(documents.notices(), documents.replaced());
        }
    }

    /** Passes on the articles of {@linkplain #isRereadable rereadable} inputs once more, without any report. */
    public void readAgain(Consumer<InputDocument.Text> articles) throws IOException {
        try (InputDocuments documents = open(InputStream.nullInputStream())) {
            while (documents.hasNext()) {
                if (documents.next() instanceof InputDocument.Text text) {
                    articles.accept(text);
                }
            }
        }
    }

    public boolean isLines() {
        return requested.format().equals(Optional.of(Format.LINES));
    }

    LineBatches openLines() {
        return new LineBatches(names, readOptions(), context.in());
    }
}
