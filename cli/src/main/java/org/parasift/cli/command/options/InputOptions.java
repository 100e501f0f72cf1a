package org.parasift.cli.command.options;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.parasift.cli.command.ArticleOptions;
import org.parasift.cli.output.Console;
import org.parasift.io.Documents;
import org.parasift.io.document.Format;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.read.LineBatches;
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
    private boolean markdown;

    /** Sets whether HTML is read with the structure that Markdown output requires. */
    public void readForMarkdown(boolean value) {
        markdown = value;
    }

    /** Reads every record as one text of one paragraph, even if it is blank or belongs to an article. */
    public void readWholeRecords() {
        onePerRecord = true;
        emptyRows = true;
    }

    @Override
    public ReadOptions readOptions() {
        ReadOptions options = super.readOptions()
                .withLargestRatio(Math.max(1, largestRatio))
                .withEmptyRows(emptyRows)
                .withMarkdown(markdown);
        return onePerRecord ? options.withWhole(true).withArticle("").withBlankRows(true) : options;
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
        return Documents.open(names(), readOptions(), console.in());
    }

    public boolean isLines() {
        return from().equals(Optional.of(Format.LINES));
    }

    public LineBatches openLines(Console console) {
        return new LineBatches(names(), readOptions(), console.in());
    }
}
