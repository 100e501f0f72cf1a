package org.parasift.cli.command.evaluation;

import java.util.Locale;
import org.parasift.cli.output.Figures;
import org.parasift.train.eval.PairedComparison.Difference;
import org.parasift.train.eval.Scores;
import org.parasift.train.news.internal.development.DevelopmentComparison;
import org.parasift.train.news.internal.development.Metric;
import org.parasift.train.news.internal.development.SetResult;
import org.parasift.train.news.internal.development.SpeedComparison;
import org.parasift.train.news.internal.development.TrainingOverlap;

/** Formats a comparison on the development sets for a terminal of 80 columns. */
final class DevelopmentText {
    private DevelopmentText() {}

    static String of(DevelopmentComparison comparison) {
        StringBuilder text = new StringBuilder();
        comparison.skipped().forEach(file -> text.append("skipped   " + file.file() + ": " + file.reason() + "\n"));
        text.append('\n').append(row("Accuracy", "A", "B", "B - A", "95% CI by site", ""));
        comparison.sets().forEach(set -> text.append('\n').append(accuracy(set)));
        if (!comparison.speed().isEmpty()) {
            text.append('\n').append(row("Speed on one thread", "A", "B", "B / A", "80% of rounds", ""));
            comparison.speed().forEach(speed -> text.append(speed(speed)));
        }
        return text.toString();
    }

    private static String accuracy(SetResult set) {
        StringBuilder text = new StringBuilder(set.title() + " (" + set.file() + "): "
                + Figures.count(set.articles(), "article") + ", " + Figures.count(set.sites(), "site") + "\n");
        TrainingOverlap overlap = set.overlap();
        if (overlap.isTrainingScore()) {
            text.append("  TRAINING SCORES: this set is in the training data of "
                    + String.join(" and ", overlap.trainedOn()) + "\n");
        }
        if (!overlap.excluded().isEmpty()) {
            text.append("  excluded " + Figures.count(overlap.excluded().size(), "near-duplicate")
                    + " of training articles\n");
        }
        for (Metric metric : set.metrics()) {
            Difference difference = metric.difference();
            text.append(row(
                    "  " + metric.name(),
                    format("%.4f", difference.a()),
                    format("%.4f", difference.b()),
                    format("%+.4f", difference.value()),
                    interval(metric),
                    note(set.conclusion(metric))));
        }
        return text.toString();
    }

    private static String interval(Metric metric) {
        if (!metric.hasInterval()) {
            return "too few sites";
        }
        Scores.Interval interval = metric.difference().interval();
        return format("%+.4f", interval.low()) + " to " + format("%+.4f", interval.high());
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
