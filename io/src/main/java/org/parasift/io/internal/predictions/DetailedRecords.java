package org.parasift.io.internal.predictions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.classify.Outcome;
import org.parasift.classify.Probabilities;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.predictions.PredictionUnit.Row;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.write.JsonRecords;
import org.parasift.text.Paragraph;

/**
 * Formats JSON records with the reason for each decision. Reasons are cheapest on the thread that has just cleaned the
 * article. Immutable.
 *
 * <p>If the article's text differs from the record's text field, as for HTML, the result has it as {@code extracted}.
 * Offsets then refer to that text.
 *
 * @param dropLabel the label of the paragraphs that the model removes
 */
public record DetailedRecords(String dropLabel) {
    /** Formats the predictions for an article's paragraphs. */
    public String predictions(InputDocument.Text document, CleanedArticle result) {
        return predictions(document, result, PredictionUnit.PARAGRAPH);
    }

    /** Formats the predictions for an article, each with a reason and the probabilities of all labels. */
    public String predictions(InputDocument.Text document, CleanedArticle result, PredictionUnit unit) {
        Map<Paragraph, String> removalReasons = PredictionUnit.removalReasons(result);
        List<JsonWriter> rows = new ArrayList<>();
        for (Row row : unit.rows(document, result)) {
            Verdict verdict = row.verdict();
            String reason = reason(row, removalReasons.getOrDefault(verdict.paragraph(), ""), result);
            rows.add(PredictionRecords.object(row, unit, reason)
                    .putJson("probabilities", object(verdict.probabilities())));
        }
        return JsonRecords.done(
                document, Optional.empty(), start(document, result).put(unit.field, rows));
    }

    /** Formats a cleaned article with the offsets of each removed span and the reason for its removal. */
    public String cleaned(InputDocument.Text document, CleanedArticle result) {
        List<JsonWriter> spans = result.removed().stream()
                .map(span -> new JsonWriter()
                        .put("start", span.start())
                        .put("end", span.end())
                        .put("reason", span.reason()))
                .toList();
        JsonWriter ours = start(document, result).put("removed", spans.size()).put("spans", spans);
        return JsonRecords.done(document, Optional.of(document.cleanedText(result)), ours);
    }

    private static JsonWriter start(InputDocument.Text document, CleanedArticle result) {
        return withExtracted(JsonRecords.withArticleResult(PredictionRecords.start(document), result), document);
    }

    /** Adds the text to which offsets refer, unless it is the record's text field. */
    public static JsonWriter withExtracted(JsonWriter ours, InputDocument.Text document) {
        String text = document.article().text();
        return hasField(document, text) ? ours : ours.put("extracted", text);
    }

    private static boolean hasField(InputDocument.Text document, String text) {
        return document.origin().records().size() == 1
                && document.origin().value().equals(text);
    }

    /** Joins the reason for a removal with the reason, if any, why its decision departs from the thresholds. */
    public static String joinReasons(String removal, String departure) {
        return departure.isEmpty() || departure.equals(removal) ? removal : removal + "; " + departure;
    }

    /** Selects the reason of a row. The removal is empty for text that is kept. */
    private String reason(Row row, String removal, CleanedArticle result) {
        if (!removal.isEmpty()) {
            return joinReasons(removal, row.reason());
        }
        Verdict verdict = row.verdict();
        // The headline of an export has an empty range, and is not part of the text that is kept whole.
        boolean isKeptWhole = result.outcome() == Outcome.KEPT_WHOLE
                && verdict.decision() == Decision.DROP
                && verdict.paragraph().length() > 0;
        return row.reason().isEmpty() || isKeptWhole ? reasonToKeep(verdict, result) : row.reason();
    }

    private String reasonToKeep(Verdict verdict, CleanedArticle result) {
        if (!verdict.probabilities().labels().contains(dropLabel)) {
            boolean isMostProbable =
                    Arrays.stream(verdict.probabilities().toArray()).allMatch(other -> other <= verdict.probability());
            return isMostProbable ? "most probable label" : "label with a lower threshold";
        }
        String removed = CleaningResult.of(result).scoring().removedText();
        return switch (verdict.decision()) {
            case KEEP -> "unlikely to be " + removed;
            case REVIEW -> "may be " + removed;
            case DROP -> "too little of the article would remain";
        };
    }

    private static String object(Probabilities probabilities) {
        return probabilities.labels().stream()
                .map(label -> JsonObject.quote(label) + ": " + NumberFormats.probability(probabilities.of(label)))
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
