package org.parasift.io.internal.cleaning;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.folder.EarlierResults;
import org.parasift.io.internal.folder.InPlaceCleaning;
import org.parasift.io.internal.job.IdCheck;
import org.parasift.io.internal.job.JobInput;
import org.parasift.io.internal.output.ReplacementPlan;
import org.parasift.io.internal.write.OutputTarget;

/**
 * Where a cleaning job writes. Without a file or folder, the result goes to standard output.
 *
 * @param file receives all records
 * @param folder receives one file per record
 * @param log receives the removed text; {@code -} is standard output
 * @param rejects receives the off-topic articles
 * @param report the report that the caller writes after the job; {@code -} is standard output
 */
public record CleanOutputs(
        OutputTarget target,
        @Nullable Path file,
        @Nullable Path folder,
        @Nullable Path log,
        @Nullable Rejects rejects,
        @Nullable Path report) {
    /** Returns whether the file is the only input. */
    public boolean replacesFile(JobInput input) {
        return file != null
                && input.names().size() == 1
                && InPlaceCleaning.isInput(file, input.names().getFirst());
    }

    /** Reads such an input, and says why it must not be replaced, if so. */
    public Optional<String> obstacle(JobInput input) throws IOException {
        return replacesFile(input)
                ? InPlaceCleaning.obstacle(input.names().getFirst(), input.readOptions(), target)
                : Optional.empty();
    }

    /** Returns whether an interrupted run has replaced only some files of the folder. */
    public boolean isPartlyReplaced() {
        return folder != null && ReplacementPlan.isInterrupted(folder);
    }

    /** Returns whether the job may add files to a folder that exists, or to one of rejects. */
    public boolean fillsFolder() {
        return (folder != null && Files.isDirectory(folder))
                || (rejects != null && rejects.file().isEmpty());
    }

    /** Returns whether any output is standard output. */
    public boolean usesStandardOutput() {
        return (file == null && folder == null) || logsToStandardOutput() || reportsToStandardOutput();
    }

    /** Returns the check that makes the ids in a report, a log or a folder those that a later run takes in its lists. */
    public IdCheck idCheck(JobInput input) throws IOException {
        boolean showsIds = report != null || log != null || folder != null || replacesFile(input);
        return new IdCheck(
                showsIds, _ -> false, folder == null ? _ -> false : EarlierResults.among(input.names(), folder));
    }

    /** Returns the log, unless there is none or it goes to standard output. */
    @Nullable
    Path logFile() {
        return logsToStandardOutput() ? null : log;
    }

    boolean logsToStandardOutput() {
        return isStandardOutput(log);
    }

    boolean reportsToStandardOutput() {
        return isStandardOutput(report);
    }

    private static boolean isStandardOutput(@Nullable Path output) {
        return Path.of("-").equals(output);
    }
}
