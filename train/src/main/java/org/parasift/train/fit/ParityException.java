package org.parasift.train.fit;

/**
 * Thrown if an exported model does not reproduce the trained model's probabilities. This indicates a bug, not bad data.
 */
public final class ParityException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the row, the label and both probabilities
     */
    public ParityException(String message) {
        super(message);
    }
}
