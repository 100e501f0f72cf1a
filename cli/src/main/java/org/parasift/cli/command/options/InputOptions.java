package org.parasift.cli.command.options;

import java.util.List;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.options.ArticleOptions;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.job.JobInput;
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

    /** Returns the input that these options describe. */
    JobInput input(CommandSpec command, Console console) {
        ReadSettings requested = readOptions().withLargestRatio(Math.max(1, largestRatio));
        return new JobInput(console, List.of(names), requested, given(command), Math.max(1, threads), strict());
    }
}
