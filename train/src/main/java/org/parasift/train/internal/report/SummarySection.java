package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.parasift.classify.DecisionPolicy;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.eval.PairedComparison;
import org.parasift.train.internal.html.BarChart;
import org.parasift.train.internal.metrics.Baselines;
import org.parasift.train.internal.summary.BaseComparison;

/**
 * The main scores, the comparison with baselines and the caveats.
 *
 * @param existing the comparison with the model that the user already has, which then replaces the rules in the headline
 */
record SummarySection(ReportData report, Optional<BaseComparison> existing) {
    /** Further files are counted rather than named. */
    private static final int MAX_NAMES = 3;

    View view() {
        Scores scores = report.evaluation().scores();
        Optional<String> trainedOn = trainedOn();
        View view = baseline(trainedOn.isPresent());
        if (report.ofSpam()) {
            view.and(
                            "recall",
                            NumberFormats.percent(scores.label(ReportData.SPAM).recall()))
                    .and("lost", NumberFormats.percent(1 - scores.kept()));
        }
        return view.and("tiles", tiles(scores))
                .and("existing", existing.map(SummarySection::existingModel))
                .and("chart", chart().html())
                .and("interval", Charts.interval(scores, report.ofSpam() ? "f1 spam" : "accuracy"))
                .and("f1Name", report.f1Name())
                .and("scoresLabels", report.scoresLabels())
                .and(
                        "removals",
                        report.removals()
                                .filter(any -> report.scoresLabels() || !report.ofSpam())
                                .map(SummarySection::removals))
                .and(
                        "customThresholds",
                        !report.scoresLabels() && !report.model().policy().equals(DecisionPolicy.STANDARD))
                .and("trainedOn", trainedOn.orElse(""));
    }

    /** Describes what cleaning removes, where the main scores describe something else. */
    private static View removals(Decisions counts) {
        return View.of("recall", NumberFormats.percent(counts.recall()))
                .and("lost", NumberFormats.percent(1 - counts.kept()))
                .and("score", NumberFormats.score(counts.f1()));
    }

    private static View existingModel(BaseComparison comparison) {
        return View.of("name", comparison.name())
                .and("score", NumberFormats.score(comparison.base().f1()))
                .and("trained", NumberFormats.score(comparison.trained().f1()))
                .and("lost", NumberFormats.percent(1 - comparison.base().kept()))
                .unlessZero("known", comparison.knownArticles());
    }

    private List<View> tiles(Scores scores) {
        if (!report.ofSpam()) {
            return List.of(
                    tile("Accuracy", NumberFormats.score(scores.accuracy())),
                    tile("Macro F1", NumberFormats.score(scores.macroF1())));
        }
        Scores.PerLabel spam = scores.label(ReportData.SPAM);
        if (report.removals().isEmpty()) {
            return List.of(
                    tile("Label F1", NumberFormats.score(spam.f1())),
                    tile("Precision", NumberFormats.percent(spam.precision())),
                    tile("Recall", NumberFormats.percent(spam.recall())),
                    tile("Accuracy", NumberFormats.score(scores.accuracy())));
        }
        if (report.scoresLabels()) {
            Decisions removed = report.removals().get();
            return List.of(
                    tile("Label F1", NumberFormats.score(spam.f1())),
                    tile("Spam F1", NumberFormats.score(removed.f1())),
                    tile("Spam removed", NumberFormats.percent(removed.recall())),
                    tile("Other text kept", NumberFormats.percent(removed.kept())));
        }
        return List.of(
                tile("Spam F1", NumberFormats.score(spam.f1())),
                tile("Spam precision", NumberFormats.percent(spam.precision())),
                tile("Spam recall", NumberFormats.percent(spam.recall())),
                tile("Other text kept", NumberFormats.percent(scores.kept())));
    }

    private double metric(Scores scores) {
        return report.ofSpam() ? scores.label(ReportData.SPAM).f1() : scores.accuracy();
    }

    private static View tile(String name, String value) {
        return View.of("name", name).and("value", value);
    }

    private BarChart chart() {
        List<BarChart.Bar> bars = new ArrayList<>();
        bars.add(bar("this model", report.evaluation().scores(), true));
        report.evaluation().baselines().forEach((rule, scores) -> bars.add(bar(rule, scores, false)));
        existing.filter(any -> report.ofSpam()).ifPresent(comparison -> {
            double f1 = comparison.base().f1();
            bars.add(new BarChart.Bar(
                    "", comparison.name() + " (no interval)", f1, f1, f1, NumberFormats.score(f1), false));
        });
        bars.sort(Comparator.comparingDouble(bar -> -bar.value()));
        String name = report.scoresLabels() ? "Label F1" : "Spam F1";
        return new BarChart((report.ofSpam() ? name : "Accuracy") + ", with 95% intervals", bars);
    }

    private BarChart.Bar bar(String name, Scores scores, boolean highlighted) {
        double value = metric(scores);
        Scores.Interval interval =
                scores.intervals().getOrDefault(report.ofSpam() ? "f1 spam" : "accuracy", Scores.Interval.UNKNOWN);
        double low = interval.isKnown() ? interval.low() : value;
        double high = interval.isKnown() ? interval.high() : value;
        return new BarChart.Bar("", name, value, low, high, NumberFormats.score(value), highlighted);
    }

    /** Names the scored data that the model was trained on, if any. */
    private Optional<String> trainedOn() {
        List<String> files = report.split().isPresent() ? List.of() : TrainedOn.files(report.model(), report.corpus());
        if (files.isEmpty()) {
            return report.evaluation().onTrainingData() ? Optional.of("these articles") : Optional.empty();
        }
        return Optional.of(files.size() > MAX_NAMES ? files.size() + " of these files" : String.join(", ", files));
    }

    private View baseline(boolean onTrainingData) {
        double own = metric(report.evaluation().scores());
        Map.Entry<String, Scores> best = report.evaluation().baselines().entrySet().stream()
                .max(Comparator.comparingDouble(entry -> metric(entry.getValue())))
                .orElseThrow();
        double other = metric(best.getValue());
        View view = View.of("score", NumberFormats.score(own))
                .and("baseline", best.getKey())
                .and("baselineScore", NumberFormats.score(other));
        if (onTrainingData) {
            return view.and("comparison", "was not trained on this data");
        }
        List<Prediction> rows = report.predictions();
        List<Example> examples = rows.stream().map(Prediction::example).toList();
        List<Prediction> baseline =
                Prediction.ofRule(report.labels(), examples, Baselines.named(best.getKey(), report.labels(), examples));
        PairedComparison paired =
                PairedComparison.of(report.labels(), baseline, rows, SamplingUnits.of(report.corpus()), 1);
        return view.and("comparison", verdict(paired.isClear() && paired.f1().value() > 0 == own > other, own, other));
    }

    /** @param clear whether the difference is significant */
    static String verdict(boolean clear, double own, double other) {
        if (own == other) {
            return "scores the same";
        }
        if (clear) {
            return own > other ? "is significantly worse" : "is significantly better";
        }
        return own > other ? "scores lower, but not significantly" : "scores higher, but not significantly";
    }
}
