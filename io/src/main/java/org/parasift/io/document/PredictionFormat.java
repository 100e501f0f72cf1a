package org.parasift.io.document;

/** An output format for per-paragraph predictions. */
public enum PredictionFormat {
    /** One row per paragraph. */
    CSV,
    /** One line per record, with its input fields. */
    JSONL,
    /** Aligned columns for reading in a terminal. */
    TEXT,
    /** One label per line. */
    LABELS,
    /** The rows of {@link #CSV}, separated by tabs. */
    TSV,
    /** The records of {@link #JSONL} as one JSON array. */
    JSON
}
