package org.parasift.io.internal.columns;

import java.io.IOException;
import java.io.InputStream;
import org.parasift.io.internal.document.ReadSettings;

/** Chooses the columns of an input at the moment it is opened. A stream cannot be examined any earlier. */
public interface ColumnSelector {
    /** Goes by names, and leaves the warning to the {@link TextCheck}. */
    ColumnSelector BY_NAME = name -> false;

    /** Goes by names without a warning. */
    ColumnSelector UNCHECKED = name -> true;

    /** An input from its first byte, and the options to read it with. */
    record Selection(InputStream bytes, ReadSettings options) {}

    /** Returns how to read an input that has just been opened. */
    default Selection select(String name, InputStream bytes, ReadSettings options) throws IOException {
        return new Selection(bytes, options);
    }

    /** Returns whether the user needs no further warning about the text column of an input. */
    boolean hasWarned(String name);
}
