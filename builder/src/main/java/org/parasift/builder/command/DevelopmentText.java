package org.parasift.builder.command;

import java.util.List;
import java.util.Locale;
import org.parasift.builder.development.ChangedDecisions;
import org.parasift.builder.development.DevelopmentComparison;
import org.parasift.builder.development.DevelopmentComparison.Row;
import org.parasift.builder.development.Metric;
import org.parasift.builder.development.SetResult;
import org.parasift.builder.development.SetResult.DamagedText;
import org.parasift.builder.development.SpeedComparison;
import org.parasift.builder.development.TrainingOverlap;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.eval.PairedComparison.Difference;

/** Formats a comparison on the development sets for a terminal of 80 columns. */
final class DevelopmentText {
    private static final int MAX_DAMAGED_TEXTS = 3;
    private static final int MAX_ID_CHARS = 48;

    private DevelopmentText() {}

    static String of(DevelopmentComparison comparison) {
        StringBuilder text = new StringBuilder();
        comparison.skipped().forEach(file -> text.append("skipped   " + file.file() + ": " + file.reason() + "\n"));
        text.append('\n').append(row("Accuracy", "A", "B", "B - A", "95% CI", ""));
        comparison.sets().forEach(set -> text.append('\n').append(accuracy(set)));
        if (!comparison.speed().isEmpty()) {
            text.append('\n').append(row("Speed on one thread", "A", "B", "B / A", "80% of rounds", ""));
            comparison.speed().forEach(speed -> text.append(speed(speed)));
        }
        return text.append('\n').append(worse(comparison.worse())).toString();
    }

    private static String accuracy(SetResult set) {
        StringBuilder text = new StringBuilder(set.title() + " (" + set.file() + "): "
                + NumberFormats.count(set.articles(), "article")
                + (set.unit().equals("article") ? "" : ", " + NumberFormats.count(set.sites(), set.unit())) + "\n");
        TrainingOverlap overlap = set.overlap();
        if (overlap.isTrainingScore()) {
            text.append("  TRAINING SCORES: this set is in the training data of "
                    + String.join(" and ", overlap.trainedOn()) + "\n");
        }
        if (!overlap.excluded().isEmpty()) {
            text.append("  excluded " + NumberFormats.count(overlap.excluded().size(), "near-duplicate")
                    + " of training articles\n");
        }
        for (Metric metric : set.metrics()) {
            Difference difference = metric.difference();
            text.append(row(
                    "  " + metric.name(),
                    value(metric, difference.a()),
                    value(metric, difference.b()),
                    change(metric, difference.value()),
                    interval(metric),
                    note(set.conclusion(metric))));
        }
        set.changedDecisions().ifPresent(changed -> text.append(changed(changed)));
        set.damagedOnlyByB().stream().limit(MAX_DAMAGED_TEXTS).forEach(damaged -> text.append(damaged(damaged)));
        return text.toString();
    }

    private static String changed(ChangedDecisions changed) {
        return switch (changed.unit()) {
            case LINE -> changed("story lines", changed.story()) + changed("spam lines", changed.spam());
            case ARTICLE ->
                changed("geopolitics articles", changed.story()) + changed("off-topic articles", changed.spam());
        };
    }

    private static String changed(String name, ChangedDecisions.Counts counts) {
        return "  " + name + ": " + counts.newlyWrong() + " newly wrong, " + counts.newlyRight() + " newly right\n";
    }

    /** Keeps the end of a long ID, which names the scraper. */
    private static String damaged(DamagedText text) {
        int excess = text.id().length() - MAX_ID_CHARS;
        String id = excess > 0 ? "..." + text.id().substring(excess + 3) : text.id();
        return String.format(Locale.ROOT, "    B keeps %.0f%%, A %.0f%% of %s\n", 100 * text.b(), 100 * text.a(), id);
    }

    private static String worse(List<Row> rows) {
        if (rows.isEmpty()) {
            return "B is worse on no row.\n";
        }
        StringBuilder text =
                new StringBuilder(worseRow("B is worse on " + NumberFormats.count(rows.size(), "row"), "A", "B", ""));
        String heading = "";
        for (Row row : rows) {
            Metric metric = row.metric();
            String group = (metric.measuresStoryLoss() ? "Story loss" : "Other rows")
                    + (metric.significant() ? ", significant" : ", not significant");
            if (!group.equals(heading)) {
                heading = group;
                text.append('\n').append(heading).append('\n');
            }
            text.append(worseRow(
                    "  " + row.set().title() + ": " + metric.name(),
                    value(metric, metric.difference().a()),
                    value(metric, metric.difference().b()),
                    row.set().overlap().isTrainingScore() ? note(SetResult.Conclusion.TRAINING_SCORE) : ""));
        }
        return text.toString();
    }

    private static String worseRow(String name, String a, String b, String note) {
        return String.format(Locale.ROOT, "%-52s %7s %7s  %s", name, a, b, note).stripTrailing() + "\n";
    }

    private static String value(Metric metric, double value) {
        return format(metric.kind() == Metric.Kind.DAMAGE ? "%.0f" : "%.4f", value);
    }

    private static String change(Metric metric, double value) {
        return format(metric.kind() == Metric.Kind.DAMAGE ? "%+.0f" : "%+.4f", value);
    }

    private static String interval(Metric metric) {
        if (!metric.hasInterval()) {
            return "too few sites";
        }
        Scores.Interval interval = metric.difference().interval();
        return change(metric, interval.low()) + " to " + change(metric, interval.high());
    }

    private static String note(SetResult.Conclusion conclusion) {
        return switch (conclusion) {
            case B_BETTER -> "B better";
            case B_WORSE -> "B worse";
            case TRAINING_SCORE -> "training";
            case UNDECIDED -> "";
        };
    }

    private static String speed(SpeedComparison speed) {
        return row(
                "  " + speed.title() + ", " + speed.unit(),
                format("%.1f", speed.a()),
                format("%.1f", speed.b()),
                format("%.2f", speed.ratio()),
                format("%.2f", speed.low()) + " to " + format("%.2f", speed.high()),
                "");
    }

    private static String row(String name, String a, String b, String change, String range, String note) {
        String row = String.format(Locale.ROOT, "%-23s %7s %7s %8s  %18s  %s", name, a, b, change, range, note);
        return row.stripTrailing() + "\n";
    }

    private static String format(String pattern, double value) {
        return String.format(Locale.ROOT, pattern, value);
    }
}
