package org.parasift.io.internal.job;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.output.OutputFiles;
import org.parasift.io.internal.output.RecordOutput;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Wording;
import org.parasift.io.internal.stream.Notices;

/** The streams of the program that runs a job, and the receiver of its warnings and progress. */
public interface JobContext {
    /** Returns standard input. */
    InputStream in();

    /** Returns standard output. */
    RecordOutput out();

    /** Reports an error or warning that does not end the job. */
    void complain(String message);

    /** Reports a problem in the same way. */
    default void complain(Problem problem) {
        complain(problem.in(wording()));
    }

    /** Returns the names of the settings for whoever reads the messages. */
    Wording wording();

    /** Reports what a reader skipped or guessed, and how many malformed sequences it replaced. */
    void tell(Notices notices, long replaced);

    /** Returns the counts that the program reports when it ends. */
    RecordCounts counts();

    /** Starts to show progress, which must not mix with results on the same terminal. */
    JobProgress progress(boolean resultsOnStandardOutput);

    /** Returns who may read the results. */
    InputPermissions readers() throws IOException;

    /** Registers the files being written, which the program must {@linkplain OutputFiles#interrupt interrupt} if it is stopped. */
    void writing(OutputFiles files);

    /** Describes a model's exception if it concerns only this record, which then fails alone. Thread-safe. */
    Optional<Problem> problemOfRecord(InputDocument document, RuntimeException failure);
}
