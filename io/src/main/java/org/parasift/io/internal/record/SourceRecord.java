package org.parasift.io.internal.record;

import java.nio.charset.Charset;

/**
 * A record with all its fields, as its file has them: a {@code TableRow} or a {@code JsonRecord}.
 * A record from CSV, TSV or JSON also knows its excerpt of the file, which
 * writers copy with edits. The excerpts of a file's records add up to the file.
 */
public interface SourceRecord {

    /** Returns the value of the text field, before any markup is removed. */
    String text();

    /** Returns the bytes of the record's excerpt in the file's charset, or none if the file is binary. */
    byte[] bytes(Charset charset);

    /** Returns false if {@link #bytes} lacks the record, because that exceeds the size limit. */
    boolean isComplete();

    /** Estimates the number of chars that the record holds. */
    long size();
}
