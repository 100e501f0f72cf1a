package org.parasift.cli.internal.recovery;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.ReportOption;
import org.parasift.cli.output.Checkpoint;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.OutputFiles;
import org.parasift.cli.output.RecordOutput;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.log.RemovalLog;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.train.corpus.InputException;

/**
 * The log and the rejects of {@code clean}. They hold the text that a run removes, so they are as private as its input, and are
 * {@linkplain #finish finished} before the input is replaced.
 *
 * @param namedLog null without {@code --removed}
 * @param inPlace null unless the run replaces its input
 * @param rejects null without {@code --rejects}
 * @param first the index of the first of these files among the run's {@link OutputFiles}
 */
public record RecoveryFiles(
        Console console,
        @Nullable Path namedLog,
        @Nullable InPlaceLog inPlace,
        @Nullable Rejects rejects,
        int first) {
    public boolean isEmpty() {
        return !hasLog() && rejects == null;
    }

    public boolean hasLog() {
        return namedLog != null || inPlace != null;
    }

    /** Returns the files to open with the output. */
    public List<Path> paths() {
        List<Path> paths = logs();
        if (rejects != null) {
            rejects.file().ifPresent(paths::add);
        }
        return paths;
    }

    private List<Path> logs() {
        List<Path> logs = new ArrayList<>();
        if (inPlace != null) {
            logs.add(inPlace.file());
        }
        if (namedLog != null && !OptionValues.isDash(namedLog) && !logs.contains(namedLog)) {
            logs.add(namedLog);
        }
        return logs;
    }

    /** Returns whether {@code --removed} names the log of another run in place. A run over the same input keeps a copy instead. */
    public boolean wouldReplaceOnlyCopy() throws IOException {
        if (namedLog == null || OptionValues.isDash(namedLog)) {
            return false;
        }
        return inPlace == null
                ? RemovalLog.of(namedLog) == RemovalLog.IN_PLACE
                : RemovalLog.isOfOther(namedLog, inPlace.replaced());
    }

    /** Returns whether an interrupted run has replaced the file that is cleaned in place. Throws if it had another command. */
    public boolean hasReplacedFile(String command) throws IOException {
        if (inPlace == null || first == 0 || !Checkpoint.hasCompleted(inPlace.target(), inPlace.target())) {
            return false;
        }
        if (OutputFiles.isOfOtherRun(List.of(inPlace.target()), command)) {
            throw new InputException(
                    inPlace.target().toString(),
                    0,
                    "already cleaned in place by a run with other options or another model",
                    "the same command; to start again, first restore the file with the log of that run");
        }
        return true;
    }

    /** Keeps the reader of one output from ending the others quietly. A report comes last, so its own reader may. */
    public void failOnClosedPipe(@Nullable OutputFiles files, ReportOption report) {
        if (isEmpty() && !report.isWanted()) {
            return; // there is no other output
        }
        if (!report.instead()) {
            console.out().failOnClosedPipe();
        }
        if (files != null) {
            files.failOnClosedPipe();
        }
    }

    /** Connects the rejects to their file, or opens their folder. */
    public void open(@Nullable OutputFiles files) throws IOException {
        if (rejects != null) {
            rejects.open(files, first + paths().size() - 1, console.readers());
        }
    }

    /** Returns the output for the log, or null if there is none. */
    @Nullable
    public LogOutput log(@Nullable OutputFiles files) throws IOException {
        List<RecordOutput> outputs = new ArrayList<>();
        for (int i = 0; files != null && i < logs().size(); i++) {
            outputs.add(files.out(first + i));
        }
        if (OptionValues.isDash(namedLog)) {
            outputs.add(console.out());
        }
        return outputs.isEmpty() ? null : new LogOutput(outputs, inPlace == null ? "" : inPlace.replaced());
    }

    /** Does everything that must precede the completion of the output files. */
    public void finish(@Nullable OutputFiles files) throws IOException {
        if (rejects != null) {
            rejects.end(inPlace != null);
        }
        if (OptionValues.isDash(namedLog)) {
            endLogOnStandardOutput();
        }
        if (inPlace != null && files != null) {
            files.awaitDelivery();
            if (first > 0) { // the lines for the files of a folder are checked one by one
                requireRestorable(inPlace, files);
                files.keepCheckpoint(); // until the user has been told how to undo the run
            }
        }
        keepEarlier();
    }

    private void requireRestorable(InPlaceLog log, OutputFiles files) throws IOException {
        try (InputStream cleaned = files.written(0);
                InputStream lines = files.written(first)) {
            log.requireRestorable(cleaned, lines);
        } catch (InvalidInputException e) {
            files.discard();
            throw e;
        }
    }

    /** Makes sure that such a log is whole, even if the JVM has begun to shut down. */
    private void endLogOnStandardOutput() throws IOException {
        console.out().flush();
        if (inPlace != null) {
            console.out().awaitDelivery();
        }
        if (!console.out().end()) {
            throw new IOException("interrupted");
        }
    }

    /** Copies the log and rejects of an earlier run, which may have all that is left of the text it removed from the input. */
    private void keepEarlier() throws IOException {
        for (Path file : paths()) {
            boolean mayBeOnlyCopy = inPlace != null || RemovalLog.of(file) != RemovalLog.REPLACEABLE;
            if (mayBeOnlyCopy && Files.isRegularFile(file) && !AtomicFile.isDevice(file) && Files.size(file) > 0) {
                console.complain("kept the earlier " + file + " as " + NumberedNames.copy(AtomicFile.linked(file)));
            }
        }
    }
}
