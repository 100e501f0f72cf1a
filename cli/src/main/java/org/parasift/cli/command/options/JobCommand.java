package org.parasift.cli.command.options;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import org.parasift.cli.common.ExitCode;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.job.JobInput;
import org.parasift.io.internal.job.JobResult;
import org.parasift.io.internal.output.NestedOutputs;
import picocli.CommandLine.Mixin;

/** A command that reads articles from local files or standard input. It does not read its own outputs among them. */
public abstract class JobCommand extends BaseCommand {
    @Mixin
    protected final InputOptions inputOptions = new InputOptions();

    @SuppressWarnings("NullAway.Init") // set before the command runs
    protected JobInput input;

    private final NestedOutputs nestedOutputs = new NestedOutputs();

    @Override
    final void findInput() throws IOException {
        input = inputOptions.input(spec, console);
        try {
            input.exclude(nestedOutputs.exclude(OverwriteGuard.marked(spec), input.names()));
        } catch (InvalidPathException e) {
            // The command reports it.
        }
    }

    @Override
    final ReadSettings folderSettings() {
        return input.readOptions();
    }

    @Override
    final void runChecked() throws IOException {
        nestedOutputs.warnings().forEach(console::complain);
        run();
        nestedOutputs.markFinished();
    }

    /** Marks the output folders that lie inside an input folder, so that later runs do not read them. Call it before filling one. */
    protected final void markOutputFolders() throws IOException {
        nestedOutputs.markFolders();
    }

    /** Takes the exit code from a job, and asks for a summary of its count, layout and speed if it had several records. */
    protected final void sum(JobResult result) {
        exitCode = ExitCode.of(result.isSuccess());
        if (result.records() > 1 || console.isTalkOnTerminal()) {
            console.counts().tell(result.details().isEmpty() ? "" : "; " + result.details());
        }
    }
}
