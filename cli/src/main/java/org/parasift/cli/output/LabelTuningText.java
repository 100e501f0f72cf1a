package org.parasift.cli.output;

import java.math.BigDecimal;
import java.util.List;
import java.util.OptionalDouble;
import org.parasift.cli.common.ShellWords;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.eval.ConfusionCounts;
import org.parasift.train.internal.eval.Tuning;
import org.parasift.train.internal.text.TextTable;
import org.parasift.train.internal.threshold.LabelTarget;
import org.parasift.train.internal.threshold.LabelTarget.AtLeast;
import org.parasift.train.internal.threshold.LabelTarget.LeastCost;
import org.parasift.train.internal.threshold.LabelTarget.Metric;
import org.parasift.train.internal.threshold.LabelTuner.Result;
import org.parasift.train.internal.threshold.TestRows;
import org.parasift.train.internal.threshold.ThresholdTrial;

/** Formats the result of {@code parasift tune} for one label. */
public final class LabelTuningText {
    private LabelTuningText() {}

    /** Describes the data. */
    public static String data(ThresholdTrial trial) {
        Corpus corpus = trial.test().corpus();
        return "data      " + corpus.name() + ": "
                + NumberFormats.count(trial.test().rows().size(), corpus.standalone() ? "text" : "paragraph") + ", "
                + NumberFormats.grouped(trial.current().positives()) + " of them " + trial.label() + "\n"
                + excluded(trial.test(), "the model");
    }

    /** Names the rows that are left out, or warns that they could not be. */
    static String excluded(TestRows test, String models) {
        if (test.isKnown()) {
            return "warning   " + models + " was trained on this data, so the counts are optimistically biased\n";
        }
        return test.excluded().isEmpty()
                ? ""
                : "excluded  " + Figures.trainedOn(models, test.corpus(), test.excluded()) + "\n";
    }

    /** Describes a target. */
    public static String target(String label, LabelTarget target) {
        return switch (target) {
            case AtLeast(Metric metric, double share) -> metric + " of at least " + percent(share) + " for " + label;
            case LeastCost(double fp, double fn) ->
                "lowest cost: " + NumberFormats.plain(fp) + " per relevant article lost, " + NumberFormats.plain(fn)
                        + " per other article kept";
        };
    }

    /** Formats a target as it is written on the command line. */
    public static String option(String label, LabelTarget target) {
        return switch (target) {
            case AtLeast(Metric metric, double share) ->
                "--min-" + metric + " " + ShellWords.line(List.of(label + "=" + NumberFormats.plain(share)));
            case LeastCost(double fp, double fn) -> TuningText.option(new Tuning.LeastCost(fp, fn));
        };
    }

    /** Formats the label's scores before and after tuning. */
    public static String table(ThresholdTrial trial, Result result) {
        OptionalDouble own = trial.ownThreshold();
        StringBuilder text = new StringBuilder("\n");
        TextTable.append(
                text,
                List.of(
                        List.of(
                                trial.label(),
                                "threshold",
                                "precision",
                                "recall",
                                "F1",
                                "predicted",
                                "wrong",
                                "missed"),
                        row("before", own.isPresent() ? NumberFormats.score(own.getAsDouble()) : "-", trial.current()),
                        row("after", NumberFormats.plain(result.threshold()), result.counts())));
        return text.toString();
    }

    private static List<String> row(String name, String threshold, ConfusionCounts counts) {
        return List.of(
                name,
                threshold,
                counts.predicted() == 0 ? "-" : NumberFormats.score(counts.precision()),
                NumberFormats.score(counts.recall()),
                NumberFormats.score(counts.f1()),
                Long.toString(counts.predicted()),
                Long.toString(counts.falsePositives()),
                Long.toString(counts.falseNegatives()));
    }

    /** States the guarantee, or why there is none. */
    public static String conclusion(ThresholdTrial trial, Result result) {
        if (trial.test().isKnown()) {
            return "no guarantee: the model was trained on this data";
        }
        Tuning.Units units = result.units();
        String available =
                NumberFormats.count(units.all(), units.name().equals("text") ? "distinct text" : units.name());
        if (!(result.target() instanceof AtLeast(Metric metric, double share))) {
            return result.isSupported()
                    ? "supported: cheaper than keeping every article in cross-validation (an estimate, not a guarantee)"
                    : "NOT SUPPORTED: not significantly cheaper than keeping every article on " + available;
        }
        if (result.isSupported()) {
            boolean isGrouped =
                    units.all() < trial.test().rows().size() && !units.name().equals("text");
            return "supported: on new data of this kind, the " + (isGrouped ? "mean " : "") + metric
                    + (isGrouped ? " per " + units.name() : "") + " is at least " + percent(share)
                    + " with 95% confidence";
        }
        return "NOT SUPPORTED: the target is met here, but " + available + " do not show that it holds for new ones";
    }

    /** Describes the highest target that the data supports. */
    public static String best(String label, Result best) {
        return "best      " + option(label, best.target()) + " is supported: threshold "
                + NumberFormats.plain(best.threshold()) + ", precision "
                + NumberFormats.score(best.counts().precision()) + ", recall "
                + NumberFormats.score(best.counts().recall()) + "\n";
    }

    private static String percent(double share) {
        return NumberFormats.plain(BigDecimal.valueOf(share).movePointRight(2).doubleValue()) + "%";
    }
}
