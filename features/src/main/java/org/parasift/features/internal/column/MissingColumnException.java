package org.parasift.features.internal.column;

/** Signals that a text lacks a feature column that the model was trained with. */
public final class MissingColumnException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final String column;

    public MissingColumnException(String column) {
        super("no column '" + column + "' (expected it with each text, because the model was trained with it)");
        this.column = column;
    }

    /** Returns the name of the column. */
    public String column() {
        return column;
    }
}
