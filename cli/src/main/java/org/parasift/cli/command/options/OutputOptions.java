package org.parasift.cli.command.options;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.OutputFiles;
import picocli.CommandLine.Option;

/** Options for output that can be continued after an interruption. */
public final class OutputOptions extends SingleOutputOption {
    @Option(names = "--resume", description = "Continue an interrupted run without losing or repeating a record.")
    private boolean resume;

    public boolean resume() {
        return resume;
    }

    public interface ResumableBody {
        /** Writes to the files, or to standard output where there are none; returns the exit code. */
        int write(@Nullable OutputFiles files) throws IOException;
    }

    /** Opens the output files, runs, and completes them. Resuming a run requires the same {@code command}. */
    public int run(Console console, List<Path> others, Supplier<String> command, ResumableBody body)
            throws IOException {
        makeFolder();
        List<Path> paths = new ArrayList<>();
        file().ifPresent(paths::add);
        paths.addAll(others);
        if (paths.isEmpty()) {
            return body.write(null);
        }
        try (OutputFiles files = OutputFiles.open(paths, resume, command.get())) {
            console.writing(files);
            int code = body.write(files);
            files.complete();
            return code;
        }
    }
}
