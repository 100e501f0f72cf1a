package org.parasift.io.internal.write;

import java.util.Optional;
import java.util.function.Supplier;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Remainder;
import org.parasift.io.internal.record.TableRow;

/** Writes records with their edits as one table or JSON file. Only {@link #prepare} may be called from several threads. */
interface RecordWriter {

    /** Does the work that does not depend on other records. The results must be fetched once each, in input order. */
    Supplier<String> prepare(InputDocument document, Edit edit);

    /**
     * Returns whether later output depends on the edit of this record, which comes next. Otherwise a resumed run need not
     * compute that edit again.
     *
     * @param mayOmit whether the edit may leave the record out
     */
    boolean remembers(InputDocument document, boolean mayOmit);

    /** Returns the output after the last record, given the header and the remaining text of the last file. */
    String end(Optional<TableRow.Header> header, Remainder rest);
}
