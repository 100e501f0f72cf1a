package org.parasift.io.internal.record;

/** A record of a JSON file. */
public interface JsonRecord extends SourceRecord {
    /** Returns the top-level fields as the cells of a row. */
    TableRow asRow();

    /** Returns the record's part of the file. */
    JsonExcerpt excerpt();

    /** Returns a copy with another excerpt. */
    JsonRecord in(JsonExcerpt excerpt);
}
