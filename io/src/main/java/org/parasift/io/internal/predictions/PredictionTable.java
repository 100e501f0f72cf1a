package org.parasift.io.internal.predictions;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Verdict;
import org.parasift.io.document.PredictionFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.predictions.PredictionUnit.Row;
import org.parasift.io.internal.write.Csv;
import org.parasift.io.internal.write.PredictedRows;
import org.parasift.io.internal.write.TableLines;

/**
 * Formats predictions as CSV or TSV. Immutable.
 *
 * @param reasonFirst whether the reason precedes the title; otherwise it is the last column
 * @param titles whether there is a column for the title of the article
 */
record PredictionTable(PredictionFormat format, boolean reasonFirst, boolean titles) {
    static final String ERROR = PredictedRows.ERROR;

    private static final List<String> COLUMNS =
            List.of("article", "index", "segment", "start", "end", "label", "probability", "decision", "text");
    private static final int SEGMENT_COLUMN = COLUMNS.indexOf("segment");

    String header(PredictionUnit unit) {
        return row(unit, COLUMNS, "reason", "title");
    }

    String rows(InputDocument.Text document, CleanedArticle result, PredictionUnit unit) {
        StringBuilder lines = new StringBuilder();
        String title = titles ? title(document) : "";
        for (Row row : titles ? unit.rows(document, result) : unit.rowsWithHeadline(document, result)) {
            Verdict verdict = row.verdict();
            List<?> values = List.of(
                    document.id(),
                    verdict.paragraph().index(),
                    row.segment(),
                    verdict.paragraph().start(),
                    verdict.paragraph().end(),
                    verdict.label(),
                    NumberFormats.probability(verdict.probability()),
                    verdict.decision(),
                    row.text());
            lines.append(row(unit, values, row.reason(), title));
        }
        // A blank text still gets a row, so that every id of the input is in the output.
        return lines.isEmpty()
                ? row(unit, List.of(document.id(), "", "", "", "", "", "", "", ""), "", title)
                : lines.toString();
    }

    String row(InputDocument.Failed failure, PredictionUnit unit) {
        List<String> values = List.of(failure.id(), "", "", "", "", "", "", ERROR, failure.reason());
        return row(unit, values, "", "");
    }

    /** Formats a line from the values of all columns. It leaves out the segment and title unless they are wanted. */
    private String row(PredictionUnit unit, List<?> prediction, String reason, String title) {
        List<Object> values = new ArrayList<>(prediction);
        if (unit == PredictionUnit.PARAGRAPH) {
            values.remove(SEGMENT_COLUMN);
        }
        String line = line(values);
        if (!titles) {
            return extended(line, reason);
        }
        // The title is after the reason only if there are phrase rules.
        return reasonFirst ? extended(extended(line, reason), title) : extended(extended(line, title), reason);
    }

    private static String title(InputDocument.Text document) {
        String field = document.title();
        return field.isEmpty()
                ? document.origin().page().map(page -> page.metadata().title()).orElse("")
                : field;
    }

    private String extended(String line, String value) {
        String separator = format == PredictionFormat.TSV ? "\t" : ",";
        // An empty value would be quoted if it were formatted as a line of its own.
        return line.substring(0, line.length() - 1) + separator + (value.isEmpty() ? "\n" : line(List.of(value)));
    }

    private String line(List<?> values) {
        if (format != PredictionFormat.TSV) {
            return Csv.line(values.toArray());
        }
        StringBuilder line = new StringBuilder();
        new TableLines('\t').append(line, values.toArray());
        return line.toString();
    }
}
