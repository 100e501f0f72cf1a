package org.parasift.cli.command.options;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.command.ArticleOptions;
import org.parasift.cli.internal.columns.CommandColumns;
import org.parasift.cli.output.Console;
import org.parasift.io.Documents;
import org.parasift.io.document.Format;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.columns.InputTables;
import org.parasift.io.internal.columns.StreamStart;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.io.internal.read.LineBatches;
import org.parasift.train.io.Field;
import org.parasift.train.io.LookAhead;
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
    private int largestRatio = ReadOptions.DEFAULT.largestRatio();

    /** Whether the output format can pass a row without text through. */
    public boolean emptyRows;

    private boolean onePerRecord;
    private boolean inContext;
    private boolean interactive;
    private boolean markdown;

    /** Standard input, once its start has been examined. */
    private transient @Nullable LookAhead examined;

    /** Sets whether HTML is read with the structure that Markdown output requires. */
    public void readForMarkdown(boolean value) {
        markdown = value;
    }

    /** Reads every record as one text of one paragraph, even if it is blank or belongs to an article. */
    public void readWholeRecords() {
        onePerRecord = true;
        emptyRows = true;
    }

    /** Selects the columns by the values of the first rows. */
    public void selectColumns(CommandSpec command, Console console) throws IOException {
        selectColumns(Map.of(), command, console);
    }

    /** Also selects the training columns that a manifest lists, if the input has them and the command names no others. */
    public void selectColumns(Map<String, String> manifest, CommandSpec command, Console console) throws IOException {
        if (!InputTables.mayHaveColumns(from())) {
            return;
        }
        Map<Field, String> requested = Map.of(Field.TEXT, text, Field.ARTICLE, article(), Field.PARAGRAPH, paragraph());
        CommandColumns columns = new CommandColumns(manifest, command, requested);
        List<TableSource> tables = new ArrayList<>(InputTables.files(names(), readOptions()));
        if (names().contains(Documents.STANDARD_INPUT)) {
            boolean mayHaveHeader = !columns.isNumbered() && !from().equals(Optional.of(Format.JSONL));
            LookAhead in = StreamStart.of(console.in(), mayHaveHeader);
            examined = in;
            tables.add(InputTables.of("standard input", () -> new ByteArrayInputStream(in.head()), readOptions())
                    .asStreamStart());
        }
        select(columns.select(tables, console));
        columns.encoding(tables, console).ifPresent(this::selectEncoding);
    }

    /** Adds its article to each {@linkplain #readWholeRecords whole record} that is a paragraph. */
    public void readContext() throws IOException {
        // Other input keeps its options, which are part of the checkpoint of an interrupted run.
        inContext = !article().isEmpty()
                && (joined()
                        || InputTables.mayHaveParagraphRows(
                                names(), super.readOptions().withRowsInContext(true)));
    }

    /** Reads the rows of a pipe without their context, so that each can be answered before the next is written. */
    public void answerPipesAtOnce(Console console) {
        // A shell's "< FILE" makes standard input a file. Windows has no name for it, so there it counts as a pipe.
        boolean redirected = console.in().equals(System.in) && Files.isRegularFile(Path.of("/dev/stdin"));
        interactive = !(redirected && names().contains(Documents.STANDARD_INPUT));
    }

    /** Returns standard input from its first byte. */
    public InputStream standardInput(Console console) {
        return examined == null ? console.in() : examined;
    }

    @Override
    public ReadOptions readOptions() {
        ReadOptions options = super.readOptions()
                .withLargestRatio(Math.max(1, largestRatio))
                .withEmptyRows(emptyRows)
                .withMarkdown(markdown);
        if (!onePerRecord) {
            return options;
        }
        ReadOptions rows = options.withWhole(true).withBlankRows(true);
        return inContext
                ? rows.withJoined(true).withRowsInContext(true).withInteractive(interactive)
                : rows.withArticle("");
    }

    /** Returns the number of threads, at least 1. */
    public int threads() {
        return Math.max(1, threads);
    }

    /** Returns the files and folders as the user named them. */
    public List<String> names() {
        return List.of(names);
    }

    /** Describes the inputs and options, which must match to resume a run. */
    public String text() {
        return names() + " " + readOptions();
    }

    public Documents open(Console console) throws IOException {
        return Documents.open(names(), readOptions(), standardInput(console));
    }

    public boolean isLines() {
        return from().equals(Optional.of(Format.LINES));
    }

    public LineBatches openLines(Console console) {
        return new LineBatches(names(), readOptions(), console.in());
    }
}
