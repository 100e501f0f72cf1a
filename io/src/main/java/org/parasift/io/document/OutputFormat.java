package org.parasift.io.document;

import java.util.Locale;

/** An output format for cleaned articles. */
public enum OutputFormat {
    /** The cleaned text only. */
    TEXT,
    /** One line per record: its input fields, with the text cleaned. */
    JSONL;

    /** Returns the file name suffix, including the dot. */
    public String suffix() {
        return this == TEXT ? ".txt" : "." + name().toLowerCase(Locale.ROOT);
    }
}
