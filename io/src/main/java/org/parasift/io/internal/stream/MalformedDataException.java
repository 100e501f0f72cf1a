package org.parasift.io.internal.stream;

import org.parasift.io.internal.problem.Problem;

/**
 * Reports unreadable data. A parser throws it with a line, and its caller adds the file name. With that place, it is the
 * cause of the exception that a Java program sees, so that other front ends can word the problem in their own way.
 */
public final class MalformedDataException extends RuntimeException {
    private static final long serialVersionUID = 2L;

    private final long line;
    private final Problem problem;

    /** Creates an exception for an unexpected value in a {@link #line()}. */
    public MalformedDataException(long line, String found, String expected) {
        this(line, Problem.of(found, expected));
    }

    /** Creates an exception with a complete message about a {@link #line()}. */
    public MalformedDataException(long line, String message) {
        this(line, Problem.of(message));
    }

    /** Creates an exception for a problem in a {@link #line()}. */
    public MalformedDataException(long line, Problem problem) {
        super(problem.toString());
        this.line = line;
        this.problem = problem;
    }

    /** {@return the line, counted from 1, or 0 if there is none} */
    public long line() {
        return line;
    }

    /** {@return the problem, which has a place only after {@link #in}} */
    public Problem problem() {
        return problem;
    }

    /** Returns a copy whose problem is located in a file, at this line. */
    public MalformedDataException in(String file) {
        MalformedDataException located = new MalformedDataException(line, problem.at(file, line));
        located.setStackTrace(getStackTrace());
        return located;
    }
}
