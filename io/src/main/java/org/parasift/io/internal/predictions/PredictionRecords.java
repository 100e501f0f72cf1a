package org.parasift.io.internal.predictions;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.io.document.Format;
import org.parasift.io.document.PredictionFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.predictions.PredictionUnit.Row;
import org.parasift.io.internal.write.ExportHeadings;
import org.parasift.io.internal.write.JsonRecords;

/**
 * Formats the predictions for paragraphs or segments. Immutable.
 *
 * @param format the output format
 * @param reasons whether the column of reasons precedes that of titles, as it does with phrase rules
 * @param coloured whether text output uses terminal colours
 * @param isCleaner false if the model was allowed to remove text only to compute these predictions
 */
public record PredictionRecords(PredictionFormat format, boolean reasons, boolean coloured, boolean isCleaner) {
    /** Replaces the label or decision of a record that cannot be read. */
    public static final String ERROR = PredictionTable.ERROR;

    /** Returns the header line, or an empty string if the format has none. */
    public String header(PredictionUnit unit) {
        return format == PredictionFormat.CSV || format == PredictionFormat.TSV
                ? table(false).header(unit)
                : "";
    }

    /** Formats the predictions for an article's paragraphs. */
    public String of(InputDocument.Text text, CleanedArticle result) {
        return of(text, result, PredictionUnit.PARAGRAPH);
    }

    /** Formats the predictions for an article. */
    public String of(InputDocument.Text text, CleanedArticle result, PredictionUnit unit) {
        return switch (format) {
            case CSV, TSV -> table(false).rows(text, result, unit);
            case JSONL, JSON -> json(text, result, unit);
            case TEXT -> aligned(text, unit.rows(text, result), unit, hasDecisions(result));
            case LABELS -> result.verdicts().isEmpty() ? "\n" : labels(unit.rows(result));
        };
    }

    /** Formats a record that could not be read. */
    public String of(InputDocument.Failed failure, PredictionUnit unit) {
        return switch (format) {
            case CSV, TSV -> table(false).row(failure, unit);
            case JSONL, JSON -> JsonRecords.failed(failure.id(), failure.reason());
            case TEXT -> failure.id() + "\n       ERROR   " + failure.reason() + "\n\n";
            case LABELS -> ERROR + "\n";
        };
    }

    /** Returns the formatter for CSV and TSV, with or without the column for titles. */
    PredictionTable table(boolean titles) {
        return new PredictionTable(format, reasons, titles);
    }

    private static String json(InputDocument.Text document, CleanedArticle result, PredictionUnit unit) {
        List<JsonWriter> rows = unit.rows(document, result).stream()
                .map(row -> object(row, unit, row.reason()))
                .toList();
        JsonWriter ours = start(document).put(unit.field, rows);
        return JsonRecords.done(document, Optional.empty(), JsonRecords.withArticleResult(ours, result));
    }

    /** Starts the JSON result for a record, with the layout of a text file. */
    static JsonWriter start(InputDocument.Text document) {
        JsonWriter ours = JsonRecords.ok(document);
        if (document.origin().format() == Format.TEXT) {
            ours.put("layout", Layout.of(document.article()).field());
        }
        return ours;
    }

    /** Formats a prediction as JSON, omitting an empty reason. */
    static JsonWriter object(Row row, PredictionUnit unit, String reason) {
        Verdict verdict = row.verdict();
        JsonWriter object = new JsonWriter().put("index", verdict.paragraph().index());
        if (unit == PredictionUnit.SEGMENT) {
            object.put("segment", row.segment());
        }
        object.put("start", verdict.paragraph().start())
                .put("end", verdict.paragraph().end())
                .put("label", verdict.label())
                .putJson("probability", NumberFormats.probability(verdict.probability()))
                .put("decision", verdict.decision().toString());
        return (reason.isEmpty() ? object : object.put("reason", reason)).put("text", row.text());
    }

    /** A model that removes nothing has no decisions to show, unless phrase rules make some. */
    private boolean hasDecisions(CleanedArticle result) {
        return reasons
                || (isCleaner
                        && ModelLabels.of(CleaningResult.of(result).scoring().model())
                                .isCleaner());
    }

    private String aligned(InputDocument.Text document, List<Row> rows, PredictionUnit unit, boolean hasDecisions) {
        StringBuilder lines = new StringBuilder(document.id());
        if (document.origin().format() == Format.TEXT) {
            lines.append("  (").append(Layout.of(document.article()).words()).append(')');
        } else if (ExportHeadings.hasSeparateTitle(document)
                && !document.title().isEmpty()) {
            lines.append("  (").append(document.title().replaceAll("\\s+", " ")).append(')');
        }
        lines.append('\n');
        int width = rows.stream()
                .mapToInt(row -> row.verdict().label().length())
                .max()
                .orElse(0);
        for (Row row : rows) {
            Verdict verdict = row.verdict();
            String index = verdict.paragraph().index() + (unit == PredictionUnit.SEGMENT ? "." + row.segment() : "");
            lines.append(" ".repeat(Math.max(1, 5 - index.length())))
                    .append(index)
                    .append("  ")
                    .append(hasDecisions ? padded(verdict.decision()) : "")
                    .append(verdict.label())
                    .append(" ".repeat(width - verdict.label().length() + 2))
                    .append(NumberFormats.probability(verdict.probability()))
                    .append("  ")
                    .append(row.reason().isEmpty() ? "" : "[" + row.reason() + "] ")
                    .append(row.text().replaceAll("\\s+", " "))
                    .append('\n');
        }
        return lines.append('\n').toString();
    }

    private String padded(Decision decision) {
        String name = decision.toString();
        return (coloured ? colour(decision) : name) + " ".repeat(8 - name.length());
    }

    private static String labels(List<Row> rows) {
        return rows.stream()
                .map(row -> row.verdict().label().replaceAll("\\R", " ") + "\n")
                .collect(Collectors.joining());
    }

    private static String colour(Decision decision) {
        String colour = switch (decision) {
            case KEEP -> "32";
            case REVIEW -> "33";
            case DROP -> "31";
        };
        return "\u001B[" + colour + "m" + decision + "\u001B[0m";
    }
}
