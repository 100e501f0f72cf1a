package org.parasift.cli.command.cleaning;

import java.util.List;
import org.parasift.cli.common.Console;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.numerals.NumberFormats;

/** Counts the table rows and JSON records that a command splits into several paragraphs. Not thread-safe. */
final class SplitRows {
    private long rows;
    private String first = "";

    /** Counts a record, in input order. */
    void add(InputDocument document) {
        if (document instanceof InputDocument.Text text
                && isRow(text)
                && text.article().paragraphs().size() > 1) {
            first = rows == 0 ? InputFiles.shown(text.origin().file()) + " (id " + text.id() + ")" : first;
            rows++;
        }
    }

    /** Rows that are already the paragraphs of an article are joined, not split. */
    private static boolean isRow(InputDocument.Text text) {
        Origin origin = text.origin();
        return origin.paragraphs().isEmpty() && !origin.records().isEmpty();
    }

    /** Warns that there are more predictions than rows, unless the model is one for paragraphs, with the label spam. */
    void warn(Console console, List<String> labels) {
        if (rows > 0 && !labels.contains("spam")) {
            console.complain(first + (rows > 1 ? " and " + NumberFormats.grouped(rows - 1) + " more" : "")
                    + ": a text with several lines got one prediction per line; for exactly one per row, use"
                    + " 'parasift predict' or add --whole");
        }
    }
}
