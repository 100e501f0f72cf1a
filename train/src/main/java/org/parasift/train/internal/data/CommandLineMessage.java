package org.parasift.train.internal.data;

import org.parasift.train.internal.wording.CommandLineWording;

/** Returns the messages of exceptions as the command line prints them. */
public final class CommandLineMessage {
    private CommandLineMessage() {}

    /** Returns the message with options in place of Java's methods, or the class name if there is no message. */
    public static String of(Throwable failure) {
        for (Throwable attached : failure.getSuppressed()) {
            if (attached instanceof CommandLineWording) {
                return String.valueOf(attached.getMessage());
            }
        }
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }
}
