package org.parasift.io.internal.write;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.record.TableRow;

/** Writes records with their edits as one table or JSON file. Only {@link #prepare} may be called from several threads. */
sealed interface RecordWriter permits TableOutput, JsonOutput {
    /**
     * Returns the writer of a target, or null for plain text.
     *
     * @param columns the names of Parasift's own columns in a table
     * @param csvSafe whether to escape formulas in copied cells too
     */
    static @Nullable RecordWriter of(OutputTarget target, List<String> columns, boolean csvSafe) {
        if (target.format() == OutputFormat.TEXT) {
            return null;
        }
        return target.isJson() ? new JsonOutput(target) : new TableOutput(target, columns, csvSafe);
    }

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
    String end(Optional<TableRow.Header> header, String rest);
}
