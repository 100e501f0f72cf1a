package org.parasift.cli.output;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.parasift.classify.DecisionPolicy;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.internal.eval.RemovalNames;
import org.parasift.train.internal.eval.Tuning;
import org.parasift.train.internal.text.TextTable;

/** Formats the result of {@code parasift tune}. */
public final class TuningText {
    /** The fewest units with which the cost test can be significant. */
    private static final int FEW = 5;

    /** A fall in recall or precision of this size gets a warning. */
    private static final double NOTABLE = 0.05;

    private final RemovalNames names;

    public TuningText(RemovalNames names) {
        this.names = names;
    }

    /**
     * Formats the target, the metrics before and after tuning, and the guarantee.
     *
     * @param evaluation the model's scores before tuning
     * @param own whether the model's existing thresholds were kept
     * @param known whether the model was trained on the data
     */
    public String of(Corpus corpus, Evaluation evaluation, Tuning tuning, boolean own, boolean known) {
        Decisions after = tuning.decisions();
        Tuning.Units units = tuning.units();
        boolean excluded = !evaluation.leaked().isEmpty() && !evaluation.onTrainingData();
        StringBuilder text = new StringBuilder("data      " + corpus.name() + ": "
                + NumberFormats.count(after.rest() + after.spam(), corpus.standalone() ? "text" : "paragraph")
                + " (" + after.spam() + " " + names.removed() + ")"
                + (corpus.standalone() ? "" : " in " + NumberFormats.count(tuning.articles(), "article"))
                + (units.name().equals("site") ? " from " + NumberFormats.count(units.all(), "site") : "")
                + (excluded ? "\nexcluded  " + Figures.trainedOn("the model", corpus, evaluation.leaked()) : "")
                + "\ntarget    " + target(tuning.goal()) + "\n\n");
        Map<String, String> old = evaluation
                .decided()
                .map(before -> metrics(before.policy(), before.counts()))
                .orElse(Map.of());
        List<List<String>> table = new ArrayList<>(List.of(List.of("", "before", "after")));
        metrics(tuning.policy(), after)
                .forEach((metric, value) -> table.add(List.of(metric, old.getOrDefault(metric, "-"), value)));
        TextTable.append(text, table);
        text.append("\n" + bound(tuning, known) + "\nresult    " + result(tuning, own, known) + "\n");
        evaluation.decided().map(Evaluation.Decided::counts).ifPresent(before -> {
            text.append(warning(names.kept() + " recall", before.kept(), after.kept()));
            text.append(warning(names.removed() + " recall", before.recall(), after.recall()));
            text.append(warning(
                    names.removed() + " precision", before.dropped() == 0 ? 0 : before.precision(), after.precision()));
        });
        return text.toString();
    }

    /**
     * Formats what the data supports instead of the target, which may be nothing.
     *
     * @param best the result for the highest supported target, if there is one
     * @param byArticle whether the target is supported by article, though not by site
     */
    public String alternatives(Optional<Tuning> best, boolean byArticle) {
        return best.map(other -> "best      " + option(other.goal()) + " is supported: " + names.threshold() + " "
                                + other.policy().drop() + ", " + names.kept() + " recall "
                                + percent(other.decisions().kept()) + ", " + names.removed() + " recall "
                                + percent(other.decisions().recall()) + ", precision "
                                + percent(other.decisions().precision()) + "\n")
                        .orElse("")
                + (byArticle
                        ? "hint      --by article supports the target for new articles from the same sites\n"
                        : "");
    }

    /** Formats a target as it is written on the command line. */
    public static String option(Tuning.Goal goal) {
        return switch (goal) {
            case Tuning.LeastCost(double fp, double fn) ->
                "--cost fp=" + NumberFormats.plain(fp) + ",fn=" + NumberFormats.plain(fn);
            case Tuning.MinKept(double share) -> "--min-kept " + NumberFormats.plain(share);
            case Tuning.MinPrecision(double share) -> "--min-precision " + NumberFormats.plain(share);
        };
    }

    private String target(Tuning.Goal goal) {
        return switch (goal) {
            case Tuning.LeastCost(double fp, double fn) ->
                "lowest cost: " + NumberFormats.plain(fp) + " per " + names.kept() + " row " + names.dropped() + ", "
                        + NumberFormats.plain(fn) + " per " + names.removed() + " row " + names.notDropped();
            case Tuning.MinKept(double share) -> names.kept() + " recall of at least " + percent(share);
            case Tuning.MinPrecision(double share) -> names.removed() + " precision of at least " + percent(share);
        };
    }

    /** Returns the formatted metrics by name, in the order of the table. Only a cleaner marks rows for review. */
    private Map<String, String> metrics(DecisionPolicy policy, Decisions counts) {
        Map<String, String> metrics = new LinkedHashMap<>();
        metrics.put(names.threshold(), Double.toString(policy.drop()));
        if (names.isCleaner()) {
            metrics.put(
                    "review threshold", policy.review() < policy.drop() ? Double.toString(policy.review()) : "none");
        }
        metrics.put(names.kept() + " recall", percent(counts.kept()));
        metrics.put(names.removed() + " recall", percent(counts.recall()));
        metrics.put(names.removed() + " precision", counts.dropped() == 0 ? "-" : percent(counts.precision()));
        metrics.put(names.removed() + " F1", NumberFormats.score(counts.f1()));
        metrics.put("rows " + names.dropped(), Long.toString(counts.dropped()));
        if (names.isCleaner()) {
            metrics.put("rows to review", Long.toString(counts.reviewed()));
        }
        return metrics;
    }

    private static String warning(String metric, double before, double after) {
        return before - after < NOTABLE
                ? ""
                : "warning   " + metric + " falls from " + percent(before) + " to " + percent(after) + "\n";
    }

    /** States the guarantee, if there is one. Everything else is an estimate. */
    private String bound(Tuning tuning, boolean known) {
        Decisions rows = tuning.decisions();
        return switch (tuning.goal()) {
            case Tuning.LeastCost cost ->
                String.format(
                        Locale.ROOT,
                        "estimate  cost per row %.4f; dropping nothing costs %.4f",
                        tuning.value(),
                        cost.fn() * rows.spam() / (rows.spam() + rows.rest()));
            case Tuning.MinKept(double share) -> bound(tuning, share, known);
            case Tuning.MinPrecision(double share) -> bound(tuning, share, known);
        };
    }

    private String bound(Tuning tuning, double target, boolean known) {
        return tuning.supported() && !known
                ? "bound     " + tuning.boundedMetric(names) + " is at least " + percent(target)
                        + " with 95% confidence" + "\nestimate  the figures in the table, which count all rows together"
                : "estimate  all figures; the approximate lower bound on the " + tuning.boundedMetric(names) + " is "
                        + percent(tuning.bound());
    }

    private static String result(Tuning tuning, boolean own, boolean known) {
        if (known) {
            return "no guarantee: the model was trained on these articles, so the metrics are optimistically biased";
        }
        Tuning.Units units = tuning.units();
        String available = NumberFormats.count(units.all(), units.name());
        if (own) {
            return "thresholds unchanged, no guarantee: too little data (" + available
                    + "), but the model's cross-validation estimates that it meets the target";
        }
        if (tuning.goal() instanceof Tuning.LeastCost) {
            return tuning.supported()
                    ? "supported: cheaper than dropping nothing in cross-validation (an estimate, not a guarantee)"
                    : "NOT SUPPORTED: not significantly cheaper than dropping nothing on " + available
                            + (units.all() < FEW ? " (at least " + FEW + " are needed)" : "");
        }
        if (tuning.supported()) {
            return "supported: the mean per " + units.name() + " meets the target with 95% confidence";
        }
        return "NOT SUPPORTED: "
                + (units.needed() > units.all()
                        ? "the target needs " + NumberFormats.count(units.needed(), units.name())
                                + " without an error; the data has " + units.all()
                        : "too many errors for the amount of data (" + available + ")");
    }

    private static String percent(double share) {
        return NumberFormats.percent(share, 2);
    }
}
