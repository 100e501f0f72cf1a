package org.parasift.train.internal.text;

import java.util.ArrayList;
import java.util.List;
import org.parasift.io.internal.numerals.NumberFormats;

/** Formats precision, recall, F1 and support as a table with one row per label. */
public final class LabelTable {
    private final List<List<String>> rows = new ArrayList<>();

    /** Starts a table with these headings of its last two columns. */
    public LabelTable(String f1, String support) {
        rows.add(List.of("label", "precision", "recall", f1, support));
    }

    /** Adds the row of a label or of an average. */
    public void add(String name, double precision, double recall, double f1, long support) {
        rows.add(List.of(
                name,
                NumberFormats.score(precision),
                NumberFormats.score(recall),
                NumberFormats.score(f1),
                Long.toString(support)));
    }

    /** Adds an empty line, and a score of all labels together in the F1 column. */
    public void addOverall(String name, double score, long support) {
        rows.add(List.of("", "", "", "", ""));
        rows.add(List.of(name, "", "", NumberFormats.score(score), Long.toString(support)));
    }

    /** Returns the table, without a final line break. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        TextTable.append(text, rows);
        return text.toString().replaceAll("(?m)^ +$", "").stripTrailing();
    }
}
