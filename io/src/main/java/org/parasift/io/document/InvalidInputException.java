package org.parasift.io.document;

import org.parasift.train.io.MalformedDataException;

/** Reports input that cannot be read. The message names the file, the line if there is one, the value and the cause. */
public final class InvalidInputException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String file;
    private final MalformedDataException problem;

    /** Creates an exception for an unexpected value. Lines count from 1; 0 means the whole file. */
    public InvalidInputException(String file, long line, String value, String expected) {
        this(file, new MalformedDataException(line, value, expected));
    }

    private InvalidInputException(String file, MalformedDataException problem) {
        super(file + (problem.line() > 0 ? ":" + problem.line() : "") + ": " + problem.getMessage(), problem);
        this.file = file;
        this.problem = problem;
    }

    /** Attaches a file name to a problem found by a parser. */
    public static InvalidInputException in(String file, MalformedDataException problem) {
        return new InvalidInputException(file, problem);
    }

    /** Returns the file name as the caller gave it. */
    public String file() {
        return file;
    }

    /** Returns the line number and the description, without the file name. */
    public MalformedDataException problem() {
        return problem;
    }
}
