package org.parasift.io.internal.write;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.classify.Verdict;
import org.parasift.io.document.Document;
import org.parasift.io.document.Format;
import org.parasift.io.document.Layout;
import org.parasift.io.document.PredictionFormat;
import org.parasift.train.io.JsonWriter;

/**
 * Formats per-paragraph predictions. Immutable.
 *
 * @param format the output format
 * @param reasons whether CSV has a column for the phrase rule that applied
 * @param csvSafe whether to escape values that a spreadsheet would evaluate
 * @param coloured whether text output uses terminal colours
 */
public record PredictionRecords(PredictionFormat format, boolean reasons, boolean csvSafe, boolean coloured) {
    /** Replaces the label or decision of a record that cannot be read. */
    public static final String ERROR = "ERROR";

    /** Returns the header line, or an empty string if the format has none. */
    public String header() {
        return format == PredictionFormat.CSV || format == PredictionFormat.TSV
                ? withReason(
                        row("article", "index", "start", "end", "label", "probability", "decision", "text"), "reason")
                : "";
    }

    /** Formats the predictions for an article. */
    public String of(Document.Text text, CleanedArticle result) {
        return switch (format) {
            case CSV, TSV -> csv(text, result);
            case JSONL, JSON -> json(text, result);
            case TEXT -> aligned(text, result);
            case LABELS -> labels(result.verdicts());
        };
    }

    /** Formats a record that could not be read. */
    public String of(Document.Failed failure) {
        return switch (format) {
            case CSV, TSV -> withReason(row(safe(failure.id()), "", "", "", "", "", ERROR, safe(failure.reason())), "");
            case JSONL, JSON -> JsonRecords.failed(failure.id(), failure.reason());
            case TEXT -> failure.id() + "\n       ERROR   " + failure.reason() + "\n\n";
            case LABELS -> ERROR + "\n";
        };
    }

    /** Formats a line with an extra column for the phrase rule that applied. */
    private String withReason(String line, String reason) {
        String separator = format == PredictionFormat.TSV ? "\t" : ",";
        return !reasons ? line : line.substring(0, line.length() - 1) + separator + row(reason);
    }

    private String row(Object... values) {
        return format == PredictionFormat.TSV
                ? Stream.of(values)
                        .map(value -> CleanedTable.quote(value.toString(), '\t'))
                        .collect(Collectors.joining("\t", "", "\n"))
                : Csv.line(values);
    }

    private String csv(Document.Text document, CleanedArticle result) {
        StringBuilder lines = new StringBuilder();
        for (Verdict verdict : result.verdicts()) {
            String line = row(
                    safe(document.id()),
                    verdict.paragraph().index(),
                    verdict.paragraph().start(),
                    verdict.paragraph().end(),
                    safe(verdict.label()),
                    Decimals.probability(verdict.probability()),
                    verdict.decision(),
                    safe(document.article().text(verdict.paragraph())));
            lines.append(
                    withReason(line, result.rule(verdict.paragraph().index()).orElse("")));
        }
        return lines.toString();
    }

    private static String json(Document.Text document, CleanedArticle result) {
        List<JsonWriter> paragraphs = new ArrayList<>();
        for (Verdict verdict : result.verdicts()) {
            String reason = result.rule(verdict.paragraph().index()).orElse("");
            paragraphs.add(paragraph(document, verdict, reason));
        }
        JsonWriter ours = start(document).put("paragraphs", paragraphs);
        return JsonRecords.done(document, Optional.empty(), JsonRecords.withArticleResult(ours, result));
    }

    /** Starts the JSON result for a record, with the layout of a text file. */
    static JsonWriter start(Document.Text document) {
        JsonWriter ours = JsonRecords.ok(document);
        if (document.origin().format() == Format.TEXT) {
            ours.put("layout", Layout.of(document.article()).field());
        }
        return ours;
    }

    /** Formats the prediction for a paragraph as JSON, omitting an empty reason. */
    static JsonWriter paragraph(Document.Text document, Verdict verdict, String reason) {
        JsonWriter paragraph = new JsonWriter()
                .put("index", verdict.paragraph().index())
                .put("start", verdict.paragraph().start())
                .put("end", verdict.paragraph().end())
                .put("label", verdict.label())
                .putJson("probability", Decimals.probability(verdict.probability()))
                .put("decision", verdict.decision().toString());
        return (reason.isEmpty() ? paragraph : paragraph.put("reason", reason))
                .put("text", document.article().text(verdict.paragraph()));
    }

    private String aligned(Document.Text document, CleanedArticle result) {
        StringBuilder lines = new StringBuilder(document.id());
        if (document.origin().format() == Format.TEXT) {
            lines.append("  (").append(Layout.of(document.article()).words()).append(')');
        }
        lines.append('\n');
        int width = result.verdicts().stream()
                .mapToInt(v -> v.label().length())
                .max()
                .orElse(0);
        for (Verdict verdict : result.verdicts()) {
            String reason = result.rule(verdict.paragraph().index()).orElse("");
            String index = Integer.toString(verdict.paragraph().index());
            lines.append(" ".repeat(Math.max(1, 5 - index.length())))
                    .append(index)
                    .append("  ")
                    .append(coloured ? colour(verdict.decision()) : verdict.decision())
                    .append(" ".repeat(8 - verdict.decision().toString().length()))
                    .append(verdict.label())
                    .append(" ".repeat(width - verdict.label().length() + 2))
                    .append(Decimals.probability(verdict.probability()))
                    .append("  ")
                    .append(reason.isEmpty() ? "" : "[" + reason + "] ")
                    .append(document.article().text(verdict.paragraph()).replaceAll("\\s+", " "))
                    .append('\n');
        }
        return lines.append('\n').toString();
    }

    private static String labels(List<Verdict> verdicts) {
        return verdicts.stream()
                .map(verdict -> verdict.label().replaceAll("\\R", " ") + "\n")
                .collect(Collectors.joining());
    }

    private static String colour(Decision decision) {
        String colour =
                switch (decision) {
                    case KEEP -> "32";
                    case REVIEW -> "33";
                    case DROP -> "31";
                };
        return "\u001B[" + colour + "m" + decision + "\u001B[0m";
    }

    private String safe(String value) {
        return csvSafe ? Csv.safe(value) : value;
    }
}
