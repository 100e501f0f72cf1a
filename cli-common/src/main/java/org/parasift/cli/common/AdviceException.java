package org.parasift.cli.common;

import java.util.List;
import org.parasift.io.internal.problem.Problem;

/** Signals input that cannot be read as requested, with lines of advice to print below the message. */
public final class AdviceException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Problem problem;
    private final String advice;

    public AdviceException(Problem problem, List<String> advice, RuntimeException cause) {
        super(problem.toString(), cause);
        this.problem = problem;
        this.advice = String.join("\n", advice);
    }

    public Problem problem() {
        return problem;
    }

    public String advice() {
        return advice;
    }
}
