package org.parasift.cli.internal.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.OutputFiles;
import org.parasift.cli.output.RecordOutput;
import org.parasift.train.io.AtomicFile;

/**
 * The log and the rejects of {@code clean}. They hold the text that a run removes, so they are as private as its input, and are
 * {@linkplain #finish finished} before the input is replaced.
 *
 * @param log null without {@code --removed}
 * @param rejects null without {@code --rejects}
 * @param first the index of the first of these files among the run's {@link OutputFiles}
 */
public record RecoveryFiles(
        Console console, @Nullable Path log, @Nullable Rejects rejects, int first) {
    public boolean isEmpty() {
        return log == null && rejects == null;
    }

    /** Returns the files to open with the output. */
    public List<Path> paths() {
        List<Path> paths = new ArrayList<>();
        if (log != null && !OptionValues.isDash(log)) {
            paths.add(log);
        }
        if (rejects != null) {
            rejects.file().ifPresent(paths::add);
        }
        return paths;
    }

    /** Limits the files to those who can read the inputs. Call it before they are opened. */
    public void restrictTo(List<String> inputs) throws IOException {
        if (isEmpty()) {
            return;
        }
        InputPermissions permissions = InputPermissions.of(inputs);
        for (Path path : paths()) {
            permissions.restrict(path);
        }
        if (rejects != null) {
            rejects.restrictFolderTo(permissions);
        }
    }

    /** Connects the rejects to their file, or opens their folder. */
    public void open(@Nullable OutputFiles files) throws IOException {
        if (rejects != null) {
            rejects.open(files, first + paths().size() - 1);
        }
    }

    /** Returns the output for removed spans, or null without a log. */
    @Nullable
    public RecordOutput spans(@Nullable OutputFiles files) {
        if (log == null) {
            return null;
        }
        return files == null || OptionValues.isDash(log) ? console.out() : files.out(first);
    }

    /** Does everything that must precede the completion of the output files. */
    public void finish(@Nullable OutputFiles files, boolean replacesInput) throws IOException {
        if (rejects != null) {
            rejects.end(replacesInput);
        }
        if (OptionValues.isDash(log)) {
            endLogOnStandardOutput(replacesInput);
        }
        if (replacesInput && files != null) {
            files.awaitDelivery();
            keepEarlier();
        }
    }

    /** Makes sure that such a log is whole, even if the JVM has begun to shut down. */
    private void endLogOnStandardOutput(boolean replacesInput) throws IOException {
        console.out().flush();
        if (replacesInput) {
            console.out().awaitDelivery();
        }
        if (!console.out().end()) {
            throw new IOException("interrupted");
        }
    }

    /** Copies the log and rejects of an earlier run, which may have all that is left of the text it removed from the input. */
    private void keepEarlier() throws IOException {
        for (Path file : paths()) {
            if (Files.isRegularFile(file) && !AtomicFile.isDevice(file) && Files.size(file) > 0) {
                console.complain("kept the earlier " + file + " as " + NumberedNames.copy(AtomicFile.linked(file)));
            }
        }
    }
}
