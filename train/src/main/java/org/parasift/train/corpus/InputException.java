package org.parasift.train.corpus;

import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.train.internal.wording.JavaWording;

/**
 * Signals invalid input. The message gives the file, line, value and expectation, as in {@code seeds/labels.csv:41:
 * label 'spma' (expected on-topic or spam)}.
 */
public final class InputException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The file, as the user named it. */
    private final String file;

    /** The 1-based line, or 0. */
    private final long line;

    /**
     * Creates an exception for an unexpected value.
     *
     * @param file the file, as the user named it
     * @param line the 1-based line, or 0 if unknown
     * @param value what was found
     * @param expected what was expected
     */
    public InputException(String file, long line, String value, String expected) {
        this(file, line, value + " (expected " + expected + ")");
    }

    /**
     * Creates an exception from a complete description.
     *
     * @param file the file, as the user named it
     * @param line the 1-based line, or 0 if unknown
     * @param problem the message without the file and line
     */
    public InputException(String file, long line, String problem) {
        this(file, line, problem, new MalformedDataException(line, problem).in(file));
    }

    /**
     * Creates an exception for an unexpected value, with a cause.
     *
     * @param file the file, as the user named it
     * @param line the 1-based line, or 0 if unknown
     * @param value what was found
     * @param expected what was expected
     * @param cause the failure behind this one
     */
    public InputException(String file, long line, String value, String expected, Throwable cause) {
        this(file, line, value + " (expected " + expected + ")", cause);
    }

    /**
     * Creates an exception from a complete description, with a cause.
     *
     * @param file the file, as the user named it
     * @param line the 1-based line, or 0 if unknown
     * @param problem the message without the file and line
     * @param cause the failure behind this one, or null
     */
    public InputException(String file, long line, String problem, @Nullable Throwable cause) {
        super(file + (line > 0 ? ":" + line : "") + ": " + problem, cause);
        this.file = file;
        this.line = line;
    }

    /** Words a problem that a reader has found in a file for a Java program. */
    static InputException in(String file, MalformedDataException found) {
        return new InputException(file, found.line(), found.problem().in(JavaWording.FILES), found.in(file));
    }

    /** {@return the file, as the user named it} */
    public String file() {
        return file;
    }

    /** {@return the 1-based line, or 0 if unknown} */
    public long line() {
        return line;
    }
}
