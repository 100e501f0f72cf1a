package org.parasift.train.io;

/**
 * Finds the end of a row that is too large to be held: a line end outside of quotes, which count at the beginning of a value.
 * The row may come in pieces.
 */
final class RowEnd {
    /** Where in a value the next byte stands. */
    private enum State {
        BEGIN,
        PLAIN,
        QUOTED,
        QUOTE, // in a quoted value after a quote, which ends it unless another follows
        RETURN // after a carriage return, which a line feed may follow
    }

    private final byte separator;
    private State state = State.BEGIN;

    RowEnd(char separator) {
        this.separator = (byte) separator;
    }

    /** Whether the row has a quoted value that has not ended yet. */
    boolean isOpen() {
        return state == State.QUOTED;
    }

    /** Where the next row begins; -1 if not in this piece. */
    int find(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            byte b = bytes[i];
            if (state == State.RETURN) {
                return b == '\n' ? i + 1 : i;
            }
            if (state == State.QUOTED) {
                state = b == '"' ? State.QUOTE : State.QUOTED;
            } else if (b == '\n') {
                return i + 1;
            } else if (b == '\r') {
                state = State.RETURN;
            } else if (b == separator && separator != 0) {
                state = State.BEGIN;
            } else {
                boolean quotes = b == '"' && separator != '\t' && state != State.PLAIN;
                state = quotes ? State.QUOTED : State.PLAIN;
            }
        }
        return -1;
    }
}
