package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.eval.Chances;

/** The curves, the results per kind and site, and the learning curve. */
record ChartSections(ReportData report) {
    private static final int SITES = 25;

    View curves() {
        Chances chances = Chances.of(report.labels(), report.predictions());
        Scores scores = report.evaluation().scores();
        String averagePrecision =
                NumberFormats.score(scores.averagePrecision()) + Charts.interval(scores, "averagePrecision");
        return View.of("precisionRecall", Charts.precisionRecall(chances, report))
                .and("averagePrecision", averagePrecision)
                .and("reliability", Charts.reliability(chances))
                .and("brier", NumberFormats.score(scores.brier()))
                .and("ece", NumberFormats.score(scores.ece()))
                .and("histogram", Charts.histogram(chances));
    }

    Optional<View> kinds() {
        List<View> bars = new ArrayList<>();
        Map<String, Scores.PerKind> kinds = report.evaluation().scores().perKind();
        kinds.forEach((kind, of) -> bars.add(View.bar(
                kind, of.recall(), NumberFormats.percent(of.recall()) + " of " + NumberFormats.grouped(of.support()))));
        return bars.isEmpty() ? Optional.empty() : Optional.of(View.of("bars", bars));
    }

    Optional<View> sites() {
        Map<String, List<Prediction>> sites = report.predictions().stream()
                .filter(row -> !row.example().site().isEmpty())
                .collect(Collectors.groupingBy(row -> row.example().site(), TreeMap::new, Collectors.toList()));
        if (sites.isEmpty()) {
            return Optional.empty();
        }
        List<List<String>> rows = sites.entrySet().stream()
                .sorted(Comparator.comparingLong(site -> -Findings.errors(site.getValue())))
                .limit(SITES)
                .map(site -> site(site.getKey(), site.getValue()))
                .toList();
        List<String> head = List.of("site", "rows", "accuracy", "spam found").subList(0, report.ofSpam() ? 4 : 3);
        return Optional.of(View.of("table", View.table(head, rows))
                .and("shown", rows.size())
                .and("total", NumberFormats.count(sites.size(), "site")));
    }

    private List<String> site(String name, List<Prediction> rows) {
        String count = NumberFormats.grouped(rows.size());
        String right = NumberFormats.percent(1 - (double) Findings.errors(rows) / rows.size());
        if (!report.ofSpam()) {
            return List.of(name, count, right);
        }
        List<Prediction> spam = rows.stream()
                .filter(row -> row.example().label().equals(ReportData.SPAM))
                .toList();
        String found = spam.isEmpty() ? "–" : spam.size() - Findings.errors(spam) + " of " + spam.size();
        return List.of(name, count, right, found);
    }

    static View learning(LearningCurve curve, String keptLabel, List<Double> storyKept) {
        return View.of("chart", curve.points().size() < 2 ? "" : Charts.learning(curve))
                .and(
                        "storyKept",
                        String.join(
                                ", ",
                                storyKept.stream().map(NumberFormats::percent).toList()))
                .and("keptLabel", keptLabel)
                .and("measure", curve.measure())
                .and("folds", NumberFormats.count(curve.folds(), "fold"))
                .and("conclusion", curve.conclusion());
    }
}
