package org.parasift.train.internal.wording;

import java.io.IOException;

/** A failure to read labelled data, whose message is in {@link JavaWording}. */
public final class RewordedIOException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String commandLineMessage;

    /** Creates an exception from a message that may name options of the command line. */
    public RewordedIOException(String commandLineMessage, IOException cause) {
        super(JavaWording.of(commandLineMessage), cause);
        this.commandLineMessage = commandLineMessage;
    }

    /** Returns the message with the options of the command line. */
    public String commandLineMessage() {
        return commandLineMessage;
    }
}
