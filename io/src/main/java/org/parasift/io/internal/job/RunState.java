package org.parasift.io.internal.job;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.output.OutputFiles;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;

/** Counts the records and failures of a run, and passes them on to its checkpoints and its progress. Not thread-safe. */
final class RunState {

    private final JobInput input;
    private final JobContext context;
    private final @Nullable OutputFiles files;
    private final JobProgress progress;
    private final long before;
    private long records;
    private long failed;

    /** Starts a run, or continues the one whose checkpoint the files have. They are null for a run without checkpoints. */
    RunState(JobInput input, @Nullable OutputFiles files, boolean resultsOnStandardOutput) {
        this.input = input;
        this.context = input.context();
        this.files = files;
        this.progress = context.progress(resultsOnStandardOutput);
        this.before = files == null ? 0 : files.records();
        this.failed = files == null ? 0 : files.failed();
        context.counts().failedBefore(failed);
    }

    /** Returns the number of records that an interrupted run has finished. */
    long before() {
        return before;
    }

    /** Returns the number of records so far, including those. */
    long records() {
        return records;
    }

    boolean hasCheckpoints() {
        return files != null;
    }

    JobProgress progress() {
        return progress;
    }

    /** Throws unless the checksum of the first records is that of the ones that an interrupted run has finished. */
    void requireSameInput(long checksum) throws IOException {
        if (files != null && before > 0 && !files.landmark().equals(Long.toHexString(checksum))) {
            throw changedInput();
        }
    }

    /** Another record limit can split the same input differently. */
    static IOException changedInput() {
        return new ProblemException(
                Problem.of("cannot resume, because the input no longer has the records that the interrupted run read")
                        .expecting(Phrase.of("the same input and ")
                                .plus(Setting.LARGEST_RECORD)
                                .plus(", or ")
                                .plus(Phrase.START_AGAIN)));
    }

    void count(long more) {
        records += more;
        context.counts().add(more);
    }

    /** Counts a record that could not be read or processed, or ends a strict run. */
    void failRecord(Problem problem) throws IOException {
        if (input.strict()) {
            throw new ProblemException(problem);
        }
        fail(problem);
        // A run that has lost a record to its charset must not replace a good output, unless failures are accepted.
        if (files != null && !input.lenient() && problem.isUndecodable()) {
            files.lackUndecodable();
        }
    }

    /** Counts and reports a failure. */
    void fail(Problem problem) {
        failed++;
        context.counts().fail(problem);
        context.complain(problem);
    }

    /** Notes that all outputs have the records so far, whose input has this checksum. */
    void checkpoint(long checksum) throws IOException {
        if (files != null) {
            files.done(records, failed, Long.toHexString(checksum));
        }
    }

    void showProgress(double share) {
        progress.show(share, () -> context.counts() + ", " + progress.rate(records - before));
    }

    void flush() throws IOException {
        context.out().flush();
        if (files != null) {
            files.flush();
        }
    }

    /** Ends the run. One that failed without any result leaves an existing output as it is. */
    JobResult finish(boolean hasUnreadRest, String details) throws IOException {
        boolean hasFailed = hasUnreadRest || (failed > 0 && !input.lenient());
        if (hasFailed && failed == records && files != null) {
            files.keepExisting();
        }
        return new JobResult(records, failed, !hasFailed, details);
    }
}
