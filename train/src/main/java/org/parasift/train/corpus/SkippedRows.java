package org.parasift.train.corpus;

import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;

/** Reports the rows of a labelled file that cannot be used, or refuses the file if the options demand that. */
record SkippedRows(String file, CorpusOptions options, Notices notices) {
    /** Handles a malformed record, which only lenient reading skips. */
    void fail(MalformedDataException wrong) {
        if (!options.lenient() || options.strict()) {
            throw wrong;
        }
        notices.skip("a record that cannot be read", ": " + wrong.getMessage(), file + ":" + wrong.line());
    }

    /** Handles a record without a text or label, which only strict reading refuses. Returns false. */
    boolean leaveOut(DataRecord record, String what, String expected, String hint) {
        if (options.strict()) {
            throw new MalformedDataException(record.line(), what, expected + (hint.isEmpty() ? "" : "; " + hint));
        }
        String more = (hint.isEmpty() ? "" : hint + ", ") + "--strict refuses such rows";
        notices.skip(what, " (" + more + ")", file + ":" + record.line());
        return false;
    }
}
