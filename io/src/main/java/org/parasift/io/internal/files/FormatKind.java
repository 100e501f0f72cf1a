package org.parasift.io.internal.files;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.io.document.Format;

/** What the records of a format are. It decides how they are named, and in which format they are written by default. */
public enum FormatKind {
    /** Rows with named columns. */
    TABLE,
    /** Objects with named fields. */
    JSON,
    /** Lines without fields. */
    LINES,
    /** Texts that the reader extracts itself, as from a page. */
    DOCUMENTS;

    /** Returns the kind of a format. */
    public static FormatKind of(Format format) {
        return switch (format) {
            case CSV, TSV, XLSX, PARQUET -> TABLE;
            case JSONL -> JSON;
            case LINES -> LINES;
            case TEXT, HTML, WARC, XML, MHTML, DOCX -> DOCUMENTS;
        };
    }

    /** Returns the formats of these kinds. */
    public static Set<Format> formats(FormatKind... kinds) {
        return Arrays.stream(Format.values())
                .filter(format -> List.of(kinds).contains(of(format)))
                .collect(Collectors.toUnmodifiableSet());
    }
}
