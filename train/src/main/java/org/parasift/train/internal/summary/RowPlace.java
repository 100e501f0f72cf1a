package org.parasift.train.internal.summary;

import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;

/** Says where a labelled row is. */
public final class RowPlace {
    private RowPlace() {}

    /** Returns {@code FILE:LINE}, or the name of a text that is a file of its own. */
    public static Phrase of(Corpus corpus, Example row) {
        return row.line() > 0
                ? Phrase.line(corpus.fileOf(row), row.line())
                : Phrase.of(row.article().id());
    }

    /** Returns the place and the start of the text, on one line. */
    public static Phrase quote(Corpus corpus, Example row) {
        return of(corpus, row).plus(" " + text(row));
    }

    /** Returns the start of the text, on one line and in quotation marks. */
    public static String text(Example row) {
        return Quoting.quote(row.text().replaceAll("\\s+", " "));
    }
}
