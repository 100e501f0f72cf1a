package org.parasift.train.internal.summary;

import org.parasift.io.internal.problem.Quoting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;

/** Says where a labelled row is. */
public final class RowPlace {
    private RowPlace() {}

    /** Returns {@code FILE:LINE}, or the name of a text that is a file of its own. */
    public static String of(Corpus corpus, Example row) {
        return row.line() > 0
                ? corpus.fileOf(row) + ":" + row.line()
                : row.article().id();
    }

    /** Returns the place and the start of the text, on one line. */
    public static String quote(Corpus corpus, Example row) {
        return of(corpus, row) + " " + text(row);
    }

    /** Returns the start of the text, on one line and in quotation marks. */
    public static String text(Example row) {
        return Quoting.quote(row.text().replaceAll("\\s+", " "));
    }
}
