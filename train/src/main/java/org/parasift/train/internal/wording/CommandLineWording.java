package org.parasift.train.internal.wording;

/**
 * The message of an exception before {@link JavaWording} changed it. The exception carries it as a suppressed one, so that
 * a supported type needs no method for the command line.
 */
public final class CommandLineWording extends Exception {
    private static final long serialVersionUID = 1L;

    private CommandLineWording(String message) {
        super(message, null, false, false);
    }

    /** Keeps the original message with an exception, if it differs from the exception's own. */
    public static void attach(Throwable reworded, String original) {
        if (!original.equals(reworded.getMessage())) {
            reworded.addSuppressed(new CommandLineWording(original));
        }
    }
}
