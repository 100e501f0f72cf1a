package org.parasift.cli.documents;

import java.util.stream.Stream;

/**
 * An input format.
 *
 * @deprecated Use {@link org.parasift.io.document.Format}.
 */
@Deprecated(since = "0.2.0")
public enum Format {
    TEXT,
    CSV,
    TSV,
    LINES,
    JSONL,
    HTML,
    WARC,
    XML,
    MHTML;

    /** Formats added after 0.1.0 hold records with named fields, so they appear as JSONL. */
    static Format from(org.parasift.io.document.Format format) {
        return Stream.of(values())
                .filter(old -> old.toIo() == format)
                .findFirst()
                .orElse(JSONL);
    }

    org.parasift.io.document.Format toIo() {
        return org.parasift.io.document.Format.valueOf(name());
    }
}
