package org.parasift.classify.internal.parts.unrelated;

import java.io.IOException;
import java.util.List;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.features.internal.page.AnalyzedPage;

/**
 * The spam rows of a user's tables. A paragraph's score rises with its similarity to the closest one, so a row and its close
 * variants are found in any article. Immutable and thread-safe.
 */
public final class TaughtSpam {
    public static final TaughtSpam NONE = new TaughtSpam(TaughtRows.NONE, TaughtPairs.NONE);

    /** The log-odds that a copy gains, which is enough for a row that reads like story text. */
    private static final double COPY = 18;

    private final TaughtRows rows;
    private final TaughtPairs older;

    private TaughtSpam(TaughtRows rows, TaughtPairs older) {
        this.rows = rows;
        this.older = older;
    }

    /** Returns a copy with further spam rows. It omits every row, new or old, that is a close variant of a story row. */
    public TaughtSpam plus(List<String> spam, List<String> story) {
        return new TaughtSpam(rows.plus(spam).without(story), older.without(story));
    }

    /** Adds to the change of each paragraph of a story. The first may be the headline that a teaser names, so it must be a copy. */
    void addChanges(AnalyzedPage page, int[] story, WordPairs pairs, double[] changes) {
        if (rows.isEmpty() && older.isEmpty()) {
            return;
        }
        RowHashes hashes = new RowHashes();
        for (int i = 0; i < story.length; i++) {
            pairs.read(page, story[i], story[i]);
            hashes.read(pairs);
            double similarity = Math.max(rows.similarity(hashes), older.similarity(pairs));
            if (similarity > WordPairs.UNRELATED && (i > 0 || similarity == 1)) {
                changes[i] +=
                        Regression.fixedPoint(COPY * (similarity - WordPairs.UNRELATED) / (1 - WordPairs.UNRELATED));
            }
        }
    }

    /** Returns whether there is a section {@code TGHT} to write, which requires format version 12. */
    public boolean hasRows() {
        return !rows.isEmpty();
    }

    /** Writes the contents of the section {@code TGHT}. */
    public void write(ModelWriter to) throws IOException {
        rows.write(to);
    }

    /** Reads the contents of the section {@code TGHT}. */
    public static TaughtSpam read(ModelReader from) {
        return new TaughtSpam(TaughtRows.read(from), TaughtPairs.NONE);
    }

    /** Writes the end of the section {@code WORD}. */
    void writeOlder(ModelWriter to) throws IOException {
        older.write(to);
    }

    /** Returns a copy with the rows at the end of the section {@code WORD}. */
    TaughtSpam withOlder(ModelReader from) {
        return new TaughtSpam(rows, TaughtPairs.read(from));
    }
}
