package org.parasift.io.document;

/** Reports input that cannot be read. The message names the file, the line if there is one, the value and the cause. */
public final class InvalidInputException extends RuntimeException {
    private static final long serialVersionUID = 2L;

    /** The file name. */
    private final String file;
    /** The line number. */
    private final long line;
    /** The description. */
    private final String problem;

    /**
     * Creates an exception for an unexpected value.
     *
     * @param file the file name
     * @param line the line, counted from 1, or 0 for the whole file
     * @param value what was found
     * @param expected what was expected
     */
    public InvalidInputException(String file, long line, String value, String expected) {
        this(file, line, value + " (expected " + expected + ")");
    }

    /**
     * Creates an exception with a description of the problem.
     *
     * @param file the file name
     * @param line the line, counted from 1, or 0 for the whole file
     * @param problem what is wrong, without the place
     */
    public InvalidInputException(String file, long line, String problem) {
        super(file + (line > 0 ? ":" + line : "") + ": " + problem);
        this.file = file;
        this.line = line;
        this.problem = problem;
    }

    /** {@return the name of the file that could not be read, as the caller gave it} */
    public String file() {
        return file;
    }

    /** {@return the line, counted from 1, or 0 if the problem concerns the whole file} */
    public long line() {
        return line;
    }

    /** {@return what is wrong, without the file and line} */
    public String problem() {
        return problem;
    }
}
