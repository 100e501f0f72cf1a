package org.parasift.io.internal.job;

import java.io.IOException;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.input.InputDocuments;

/** Receives finished records in order. */
public interface RecordSink<R> {
    void write(InputDocument document, R record) throws IOException;

    /** Receives an article that was read but could not be processed, before its failure is written. */
    default void failed(InputDocument.Text text) throws IOException {}

    /** Returns whether a record is to be neither written nor reported as a failure. Called in input order. */
    default boolean ignores(InputDocument document) {
        return false;
    }

    /** Skips a record that an interrupted run has written. */
    default void skip(InputDocument document) throws IOException {}

    /** Called after the last record. */
    default void end(InputDocuments documents) throws IOException {}
}
