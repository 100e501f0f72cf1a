package org.parasift.cli.common;

import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** Writes messages to standard error, above a status line that is rewritten in place. Thread-safe. */
final class MessageStream {
    private final PrintWriter err;
    private final boolean isTerminal;
    private final boolean isOutputOnTerminal;
    private final int columns;
    private String status = "";

    MessageStream(OutputStream stream, boolean isTerminal, boolean isOutputOnTerminal, int columns) {
        this.err = new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), true);
        this.isTerminal = isTerminal;
        this.isOutputOnTerminal = isOutputOnTerminal;
        this.columns = columns;
    }

    PrintWriter writer() {
        return err;
    }

    /** Prints a message line. */
    synchronized void say(String line) {
        String kept = status;
        status("");
        err.print(line + "\n");
        status(kept);
        err.flush();
    }

    /** Returns whether a status line may be rewritten in place, because nothing else writes to that terminal. */
    boolean hasStatus(boolean resultsOnStandardOutput) {
        return isTerminal && !(resultsOnStandardOutput && isOutputOnTerminal);
    }

    /** Returns the maximum length of a status line. The last column stays free to prevent wrapping. */
    int width() {
        return Math.max(1, columns - 1);
    }

    /** Rewrites the status line in place; an empty string removes it. */
    synchronized void status(String line) {
        String shown = line.length() <= width() ? line : line.substring(0, width());
        if (!shown.equals(status)) {
            err.print("\r" + " ".repeat(status.length()) + "\r" + shown);
            err.flush();
            status = shown;
        }
    }
}
