package org.parasift.cli.common;

/** Signals a missing or unusable model. The message names it. */
public final class NoModelException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NoModelException(String message) {
        super(message);
    }

    public NoModelException(String message, Throwable cause) {
        super(message, cause);
    }
}
