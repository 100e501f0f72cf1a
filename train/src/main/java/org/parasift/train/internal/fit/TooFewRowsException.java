package org.parasift.train.internal.fit;

/** Thrown if the training data is insufficient, for example if a label has no rows. */
public final class TooFewRowsException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message says what was found and what is required. */
    public TooFewRowsException(String message) {
        super(message);
    }
}
