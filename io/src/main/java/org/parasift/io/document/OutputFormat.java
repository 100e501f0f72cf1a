package org.parasift.io.document;

import java.util.Locale;

/** An output format for cleaned articles. */
public enum OutputFormat {
    /** The cleaned text only. */
    TEXT,
    /** One line per record: its input fields, with the text cleaned. */
    JSONL,
    /** The input table with its own separator, and the text cleaned. */
    CSV,
    /** The input table separated by tabs, with the text cleaned. */
    TSV,
    /** The records of {@link #JSONL} as one JSON array. */
    JSON;

    /**
     * Returns the file name suffix of this format.
     *
     * @return the suffix, including the dot
     */
    public String suffix() {
        return this == TEXT ? ".txt" : "." + name().toLowerCase(Locale.ROOT);
    }
}
