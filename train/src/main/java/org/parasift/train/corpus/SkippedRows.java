package org.parasift.train.corpus;

import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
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
        notices.skipUnreadable(wrong.problem(), Phrase.line(file, wrong.line()));
    }

    /** Handles a record without a text or label, which only strict reading refuses. Returns false. */
    boolean leaveOut(DataRecord record, String what, String expected, Phrase hint) {
        if (options.strict()) {
            throw new MalformedDataException(
                    record.line(), Problem.of(what, expected).withRemedy(hint));
        }
        Phrase remedy = Phrase.clauses(", ", hint, Phrase.of(Setting.STRICT).plus(" refuses such rows"));
        notices.skip(what, remedy, Phrase.line(file, record.line()));
        return false;
    }
}
