package org.parasift.train.internal.data;

import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.wording.RewordedIOException;

/** Returns the messages of exceptions as the command line prints them. */
public final class CommandLineMessage {
    private CommandLineMessage() {}

    /** Returns the message with options in place of Java's methods, or the class name if there is no message. */
    public static String of(Throwable failure) {
        if (failure instanceof InputException invalid) {
            return invalid.commandLineMessage();
        }
        if (failure instanceof RewordedIOException unreadable) {
            return unreadable.commandLineMessage();
        }
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }
}
