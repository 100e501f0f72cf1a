package org.parasift.io.internal.problem;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** An I/O error that keeps the parts of its message apart, such as the remedy for a limit that a user can raise. */
public final class ProblemException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Problem problem;

    /** Creates an exception with the message of the command line. */
    public ProblemException(Problem problem) {
        this(problem, CommandLineWording.OPTIONS, null);
    }

    /** Does the same for a failure behind it. */
    public ProblemException(Problem problem, Throwable cause) {
        this(problem, CommandLineWording.OPTIONS, cause);
    }

    /** Creates an exception with the message of the front end that throws it. */
    public ProblemException(Problem problem, Wording wording, @Nullable Throwable cause) {
        super(problem.in(wording), cause);
        this.problem = problem;
    }

    /** Returns the problem. */
    public Problem problem() {
        return problem;
    }
}
