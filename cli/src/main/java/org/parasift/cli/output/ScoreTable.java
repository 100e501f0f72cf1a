package org.parasift.cli.output;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Decision;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.text.LabelTable;
import org.parasift.train.internal.text.TextTable;

/** Formats an evaluation as text tables. */
public final class ScoreTable {
    /** The number of labels that a brief table lists. */
    private static final int BRIEF_LABELS = 8;

    /** With more labels, even the full table lists only those with the lowest F1. */
    private static final int MAX_LISTED_LABELS = 200;

    /** With more labels, the confusion matrix is too wide to read, and a list of its largest errors replaces it. */
    private static final int MAX_MATRIX_LABELS = 30;

    /** The number of lines in such a shortened table. */
    private static final int SHORTENED_LINES = 30;

    private static final String HEADING = "How well each label is predicted (1 is perfect)\n";
    private static final String F1 = "label F1";

    private ScoreTable() {}

    /** Formats only the main metrics. Of many labels, it lists those with the lowest F1. */
    public static String brief(Evaluation evaluation) {
        Scores scores = evaluation.scores();
        StringBuilder text = new StringBuilder(HEADING);
        labels(text, scores, BRIEF_LABELS);
        text.append(averages(scores) + "\n");
        evaluation.decided().ifPresent(decided -> text.append(removals(evaluation, decided)));
        return text.toString();
    }

    /** Formats the metrics, confusion matrix, recall by kind, decisions and baselines. */
    public static String of(Evaluation evaluation) {
        StringBuilder text = new StringBuilder(HEADING);
        Scores scores = evaluation.scores();
        labels(text, scores, scores.labels().size() > MAX_LISTED_LABELS ? SHORTENED_LINES : MAX_LISTED_LABELS);
        boolean ofSpam = scores.labels().size() == 2 && scores.labels().contains("spam");
        text.append(averages(scores)
                + (ofSpam ? "\naverage precision " : "\nmacro average precision ")
                + NumberFormats.score(scores.averagePrecision())
                + ", Brier score " + NumberFormats.score(scores.brier())
                + ", calibration error " + NumberFormats.score(scores.ece()) + "\n\n");
        if (scores.labels().size() > MAX_MATRIX_LABELS) {
            commonestErrors(text, scores);
        } else {
            confusion(text, scores);
        }
        if (!scores.perKind().isEmpty()) {
            text.append("How often each kind of row gets the right label\n");
            List<List<String>> rows = new ArrayList<>();
            rows.add(List.of("kind", "recall", "rows"));
            scores.perKind()
                    .forEach((kind, of) ->
                            rows.add(List.of(kind, NumberFormats.score(of.recall()), Long.toString(of.support()))));
            TextTable.append(text, rows);
            text.append('\n');
        }
        evaluation.decided().ifPresent(decided -> decisions(text, evaluation, decided));
        baselines(text, evaluation);
        return text.toString();
    }

    /** Lists at most {@code limit} labels, those with the lowest F1. */
    private static void labels(StringBuilder text, Scores scores, int limit) {
        Set<String> listed = scores.perLabel().entrySet().stream()
                .sorted(Comparator.comparingDouble(label -> label.getValue().f1()))
                .limit(limit)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        LabelTable table = new LabelTable(F1, "rows");
        scores.perLabel().forEach((label, of) -> {
            if (listed.contains(label)) {
                table.add(label, of.precision(), of.recall(), of.f1(), of.support());
            }
        });
        text.append(table).append('\n');
        int omitted = scores.perLabel().size() - listed.size();
        text.append(omitted > 0 ? "and " + NumberFormats.count(omitted, "label") + " with at least this F1\n" : "");
    }

    private static String averages(Scores scores) {
        return "accuracy " + withInterval(scores.accuracy(), scores.intervals().get("accuracy")) + ", macro F1 "
                + withInterval(scores.macroF1(), scores.intervals().get("macroF1"));
    }

    /** Formats a score with its 95% confidence interval, if known. */
    public static String withInterval(double value, Scores.@Nullable Interval interval) {
        return NumberFormats.score(value)
                + (interval == null || !interval.isKnown()
                        ? ""
                        : " (95% CI " + NumberFormats.score(interval.low()) + " to "
                                + NumberFormats.score(interval.high()) + ")");
    }

    private static void confusion(StringBuilder text, Scores scores) {
        text.append("Which labels the rows have, and which the model gives them\n");
        List<List<String>> rows = new ArrayList<>();
        List<String> head = new ArrayList<>(List.of("actual \\ predicted"));
        head.addAll(scores.labels());
        rows.add(head);
        scores.confusion().forEach((truth, given) -> {
            List<String> row = new ArrayList<>(List.of(truth));
            given.values().forEach(count -> row.add(Long.toString(count)));
            rows.add(row);
        });
        TextTable.append(text, rows);
        text.append('\n');
    }

    private static void commonestErrors(StringBuilder text, Scores scores) {
        record Cell(String actual, String predicted, long rows) {}
        List<Cell> errors = new ArrayList<>();
        scores.confusion()
                .forEach((actual, row) -> row.forEach((predicted, count) -> {
                    if (count > 0 && !actual.equals(predicted)) {
                        errors.add(new Cell(actual, predicted, count));
                    }
                }));
        if (errors.isEmpty()) {
            return;
        }
        text.append("Which labels the model confuses most often\n");
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("actual", "predicted", "rows"));
        errors.stream()
                .sorted(Comparator.comparingLong(Cell::rows).reversed())
                .limit(SHORTENED_LINES)
                .forEach(cell -> rows.add(List.of(cell.actual(), cell.predicted(), Long.toString(cell.rows()))));
        TextTable.append(text, rows);
        int omitted = errors.size() - SHORTENED_LINES;
        text.append(omitted > 0 ? "and " + NumberFormats.count(omitted, "other pair") + "\n\n" : "\n");
    }

    private static void decisions(StringBuilder text, Evaluation evaluation, Evaluation.Decided decided) {
        text.append("What cleaning does with the rows (REVIEW is kept)\n");
        Decisions counts = decided.counts();
        String removed = Predictions.removedLabel(evaluation, decided);
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                "decision", "rows", evaluation.scores().labels().contains(removed) ? removed : "to remove", "other"));
        for (Decision decision : Decision.values()) {
            long all = counts.rows(decision);
            long spam = counts.spam(decision);
            rows.add(List.of(decision.toString(), Long.toString(all), Long.toString(spam), Long.toString(all - spam)));
        }
        TextTable.append(text, rows);
        text.append(
                "thresholds: " + Figures.thresholds(decided.policy()) + "\n" + removals(evaluation, decided) + "\n");
    }

    private static String removals(Evaluation evaluation, Evaluation.Decided decided) {
        Decisions counts = decided.counts();
        String dropped = Predictions.removedLabel(evaluation, decided);
        String story = decided.scores().labels().stream()
                .filter(label -> !label.equals(dropped))
                .findFirst()
                .orElseThrow();
        Map<String, Scores.Interval> intervals = decided.scores().intervals();
        Scores.Interval f1 = intervals.get("f1 " + dropped);
        boolean hasOwnLabels = !evaluation.scores().labels().contains(dropped);
        String removed = hasOwnLabels ? "rows" : dropped;
        return "dropped " + removed + ": precision " + NumberFormats.score(counts.precision())
                + ", recall " + NumberFormats.score(counts.recall())
                + (hasOwnLabels ? ", F1 " : ", " + dropped + " F1 ") + withInterval(counts.f1(), f1)
                + "\n" + (hasOwnLabels ? "other rows'" : story) + " recall "
                + withInterval(counts.kept(), intervals.get("kept"))
                + ", fraction to review " + NumberFormats.score(counts.reviewedShare()) + "\n";
    }

    private static void baselines(StringBuilder text, Evaluation evaluation) {
        text.append("How the model compares with rule-based baselines\n");
        List<List<String>> rows = new ArrayList<>();
        List<String> labels = evaluation.scores().labels();
        List<String> head = new ArrayList<>(List.of("classifier", "accuracy", "macro F1"));
        if (labels.size() == 2) {
            labels.forEach(label -> head.add(F1 + ": " + label));
        }
        rows.add(head);
        rows.add(row("this model", evaluation.scores()));
        evaluation.baselines().forEach((rule, scores) -> rows.add(row(rule, scores)));
        TextTable.append(text, rows);
    }

    private static List<String> row(String name, Scores scores) {
        List<String> row = new ArrayList<>(
                List.of(name, NumberFormats.score(scores.accuracy()), NumberFormats.score(scores.macroF1())));
        if (scores.labels().size() == 2) {
            scores.perLabel().values().forEach(of -> row.add(NumberFormats.score(of.f1())));
        }
        return row;
    }
}
