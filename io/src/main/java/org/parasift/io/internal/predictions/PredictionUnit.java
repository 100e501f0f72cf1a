package org.parasift.io.internal.predictions;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.classify.internal.cleaning.ExportedLine;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.write.ExportHeadings;
import org.parasift.text.Paragraph;

/** What one row of predictions describes. */
public enum PredictionUnit {
    /** A whole paragraph. */
    PARAGRAPH("paragraphs"),
    /** A segment of a paragraph. Most paragraphs are one segment. */
    SEGMENT("segments");

    /** The JSON field that lists the rows. */
    final String field;

    /**
     * A prediction to write.
     *
     * @param segment the zero-based position within its paragraph
     * @param reason why the decision does not follow from the thresholds, or an empty string
     */
    record Row(String text, Verdict verdict, int segment, String reason) {}

    PredictionUnit(String field) {
        this.field = field;
    }

    /** Returns the rows of an article in text order. */
    List<Row> rows(CleanedArticle cleaned) {
        CleaningResult result = CleaningResult.of(cleaned);
        return this == PARAGRAPH ? paragraphs(result) : segments(result);
    }

    /** Returns the rows of an article, followed by the headline lines and fields of an export that phrases decide. */
    List<Row> rows(InputDocument.Text document, CleanedArticle result) {
        return withExportedLines(document, result, false);
    }

    /** Returns these rows with every line of an export's headline, for an output that has no title. */
    List<Row> rowsWithHeadline(InputDocument.Text document, CleanedArticle result) {
        return withExportedLines(document, result, true);
    }

    private List<Row> withExportedLines(InputDocument.Text document, CleanedArticle result, boolean wholeHeadline) {
        if (!ExportHeadings.hasSeparateTitle(document)) {
            return rows(result);
        }
        List<Row> rows = new ArrayList<>(rows(result));
        for (ExportedLine line : CleaningResult.of(result).exportedLines(wholeHeadline)) {
            rows.add(new Row(line.text(), line.verdict(), 0, line.rule()));
        }
        return rows;
    }

    /** Returns the reason for each removal, by the position of the paragraph or segment. */
    static Map<Paragraph, String> removalReasons(CleanedArticle result) {
        return result.removed().stream()
                .collect(Collectors.toMap(span -> span.verdict().paragraph(), RemovedSpan::reason));
    }

    private static List<Row> paragraphs(CleaningResult result) {
        return result.verdicts().stream()
                .map(verdict -> new Row(
                        result.original().text(verdict.paragraph()),
                        verdict,
                        0,
                        result.decisionReason(verdict.paragraph().index()).orElse("")))
                .toList();
    }

    private static List<Row> segments(CleaningResult result) {
        List<Row> rows = new ArrayList<>();
        int previous = -1;
        int segment = 0;
        for (Verdict verdict : result.segments()) {
            int paragraph = verdict.paragraph().index();
            segment = paragraph == previous ? segment + 1 : 0;
            previous = paragraph;
            String text = result.original().text(verdict.paragraph());
            rows.add(new Row(
                    text,
                    verdict,
                    segment,
                    result.segmentDecisionReason(rows.size()).orElse("")));
        }
        return rows;
    }
}
