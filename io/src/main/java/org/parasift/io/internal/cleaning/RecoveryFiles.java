package org.parasift.io.internal.cleaning;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.folder.InPlaceCleaning;
import org.parasift.io.internal.job.JobContext;
import org.parasift.io.internal.job.JobInput;
import org.parasift.io.internal.log.RemovalLog;
import org.parasift.io.internal.output.Checkpoint;
import org.parasift.io.internal.output.OutputFiles;
import org.parasift.io.internal.output.ProtectedFiles;
import org.parasift.io.internal.output.RecordOutput;
import org.parasift.io.internal.stream.AtomicFile;

/**
 * The log and the rejects of a cleaning job. They hold the text that it removes, so they are as private as its input, and are
 * {@linkplain #finish finished} before the input is replaced.
 */
final class RecoveryFiles {
    private final JobContext context;
    private final CleanOutputs outputs;
    private final @Nullable Rejects rejects;

    /** Null unless the run replaces its input. */
    private final @Nullable InPlaceLog inPlace;

    /** The index of the first of these files among the job's {@link OutputFiles}. */
    private final int first;

    private final List<RecordOutput> openLogs = new ArrayList<>();

    /** The name of the file or folder that is cleaned in place, or an empty string. */
    private String replaced = "";

    /** Decides whether the run works in place, and which logs it writes. */
    RecoveryFiles(JobInput input, CleanOutputs outputs, boolean resume) throws IOException {
        this.context = input.context();
        this.outputs = outputs;
        this.rejects = outputs.rejects();
        this.inPlace = inPlaceLog(input, outputs, resume);
        this.first = outputs.file() == null ? 0 : 1;
    }

    private static @Nullable InPlaceLog inPlaceLog(JobInput input, CleanOutputs outputs, boolean resume)
            throws IOException {
        Path folder = outputs.folder();
        if (folder != null && outputs.isPartlyReplaced()) {
            return InPlaceLog.latest(folder, outputs.logFile());
        }
        Path target = folder == null ? outputs.file() : folder;
        boolean isInput = folder == null
                ? outputs.replacesFile(input)
                : InPlaceCleaning.replacesInput(folder, input.names(), input.readOptions(), outputs.target());
        if (target == null || !isInput) {
            return null;
        }
        return resume ? InPlaceLog.resumed(target, outputs.logFile()) : InPlaceLog.next(target, outputs.logFile());
    }

    Optional<InPlaceLog> inPlace() {
        return Optional.ofNullable(inPlace);
    }

    @Nullable
    Rejects rejects() {
        return rejects;
    }

    boolean isEmpty() {
        return !hasLog() && rejects == null;
    }

    boolean hasLog() {
        return outputs.log() != null || inPlace != null;
    }

    /** Returns the files to open with the output. */
    List<Path> paths() {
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
        Path named = outputs.logFile();
        if (named != null && !logs.contains(named)) {
            logs.add(named);
        }
        return logs;
    }

    /** Returns whether the named log is that of another run in place. A run over the same input keeps a copy instead. */
    boolean wouldReplaceOnlyCopy() throws IOException {
        Path named = outputs.logFile();
        if (named == null) {
            return false;
        }
        return inPlace == null
                ? RemovalLog.of(named) == RemovalLog.IN_PLACE
                : RemovalLog.isOfOther(named, inPlace.replaced());
    }

    /** Returns whether an interrupted run has replaced the file that is cleaned in place. Throws if it had another command. */
    boolean hasReplacedFile(String command) throws IOException {
        if (inPlace == null || first == 0 || !Checkpoint.hasCompleted(inPlace.target(), inPlace.target())) {
            return false;
        }
        if (OutputFiles.isOfOtherRun(List.of(inPlace.target()), command)) {
            throw new InvalidInputException(
                    inPlace.target().toString(),
                    0,
                    "already cleaned in place by a run with other options or another model",
                    "the same command; to start again, first restore the file with the log of that run");
        }
        return true;
    }

    /** Connects the logs and the rejects to their files, or opens the folder of the rejects. */
    void open(@Nullable OutputFiles files, ProtectedFiles guard) throws IOException {
        failOnClosedPipe(files);
        if (rejects != null) {
            rejects.open(files, first + paths().size() - 1, context.readers(), guard);
        }
        for (int i = 0; files != null && i < logs().size(); i++) {
            openLogs.add(files.out(first + i));
        }
        if (outputs.logsToStandardOutput()) {
            openLogs.add(context.out());
        }
        replaced = inPlace == null ? "" : inPlace.replaced();
    }

    /** Keeps the reader of one output from ending the others quietly. A report comes last, so its own reader may. */
    private void failOnClosedPipe(@Nullable OutputFiles files) {
        if (isEmpty() && outputs.report() == null) {
            return; // there is no other output
        }
        if (!outputs.reportsToStandardOutput()) {
            context.out().failOnClosedPipe();
        }
        if (files != null) {
            files.failOnClosedPipe();
        }
    }

    /** Writes any number of lines to each log. */
    void log(String lines) throws IOException {
        if (!openLogs.isEmpty()) {
            String marked = RemovalLog.marked(lines, replaced);
            for (RecordOutput log : openLogs) {
                log.write(marked);
            }
        }
    }

    /** Does everything that must precede the completion of the output files. */
    void finish(@Nullable OutputFiles files) throws IOException {
        if (rejects != null) {
            rejects.end(inPlace != null);
        }
        if (outputs.logsToStandardOutput()) {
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
        context.out().flush();
        if (inPlace != null) {
            context.out().awaitDelivery();
        }
        if (!context.out().end()) {
            throw new IOException("interrupted");
        }
    }

    /** Copies the log and rejects of an earlier run, which may have all that is left of the text it removed from the input. */
    private void keepEarlier() throws IOException {
        for (Path file : paths()) {
            boolean mayBeOnlyCopy = inPlace != null || RemovalLog.of(file) != RemovalLog.REPLACEABLE;
            if (mayBeOnlyCopy && Files.isRegularFile(file) && !AtomicFile.isDevice(file) && Files.size(file) > 0) {
                context.complain("kept the earlier " + file + " as " + NumberedNames.copy(AtomicFile.linked(file)));
            }
        }
    }
}
