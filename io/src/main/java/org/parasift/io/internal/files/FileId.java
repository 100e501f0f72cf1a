package org.parasift.io.internal.files;

import java.io.Serializable;

/**
 * The path that replaces a file's name in the ids of its records, if another file of the run has the same name. {@code FileIds}
 * chooses the values. Each is empty if the name is enough.
 *
 * @param whole for a file that is one article
 * @param numbered for the records of a file that has several
 * @param exported for the articles of a press export in HTML, Word or RTF
 */
public record FileId(String whole, String numbered, String exported) implements Serializable {
    /** Starts every value, so that no list takes it for a plain name or a user's own id. */
    public static final String PATH_START = "./";

    /** For a file whose name is enough. */
    public static final FileId BY_NAME = new FileId("", "", "");

    /** Returns the id of the file as one record. */
    public String wholeOr(String name) {
        return whole.isEmpty() ? name : whole;
    }

    /** Returns the part of an id before the record's number. */
    public String numberedOr(String name) {
        return (numbered.isEmpty() ? name : numbered) + ":";
    }

    /** Returns the folders in the id of the file's records, each followed by a slash. */
    public String folder() {
        return numbered.isEmpty() ? "" : numbered.substring(PATH_START.length(), numbered.lastIndexOf('/') + 1);
    }

    /** Returns the part of an id before the number of an exported article. */
    public String exportedOr(String name) {
        return (exported.isEmpty() ? name : exported) + ":";
    }
}
