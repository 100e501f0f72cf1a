package org.parasift.builder.bench.quality;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.builder.data.NewsData;
import org.parasift.builder.measures.RemovalCounts;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.metrics.Baselines;

/** Metrics for the spam label, with 95% intervals. */
record SpamScores(Scores scores, List<Prediction> predictions) {
    static SpamScores of(List<Prediction> predictions, long seed) {
        return new SpamScores(Scores.of(NewsData.LABELS, predictions, seed), predictions);
    }

    /** Scores the two rule-based baselines, by title. */
    static Map<String, SpamScores> ofRules(List<Example> rows, long seed) {
        Map<String, List<Prediction>> predictions = Predictions.ofBaselines(NewsData.LABELS, rows);
        Map<String, SpamScores> scores = new LinkedHashMap<>();
        for (Baselines rule : List.of(Baselines.TWO_LINE_RULE, Baselines.C4_LINE_FILTER)) {
            scores.put(rule.title(), of(predictions.getOrDefault(rule.title(), List.of()), seed));
        }
        return scores;
    }

    /** Estimates the fraction of rows that are dropped, with an interval by article. */
    static Estimate dropped(List<Prediction> predictions, long seed) {
        List<Prediction> asSpam = predictions.stream()
                .map(row -> new Prediction(
                        row.example().withLabel(NewsData.SPAM, "", Sure.YES), row.label(), row.probabilities()))
                .toList();
        return of(asSpam, seed).accuracy();
    }

    long rows() {
        return spam() + scores.label(NewsData.ON_TOPIC).support();
    }

    long spam() {
        return scores.label(NewsData.SPAM).support();
    }

    double precision() {
        return scores.label(NewsData.SPAM).precision();
    }

    double recall() {
        return scores.label(NewsData.SPAM).recall();
    }

    Estimate f1() {
        return estimate(scores.label(NewsData.SPAM).f1(), "f1 spam");
    }

    double meanF1OfSites() {
        return RemovalCounts.meanF1(RemovalCounts.bySite(predictions));
    }

    Estimate accuracy() {
        return estimate(scores.accuracy(), "accuracy");
    }

    Estimate kept() {
        return estimate(scores.kept(), "kept");
    }

    Estimate averagePrecision() {
        return estimate(scores.averagePrecision(), "averagePrecision");
    }

    Estimate calibrationError() {
        return estimate(scores.ece(), "ece");
    }

    private Estimate estimate(double value, String name) {
        Scores.Interval interval = Objects.requireNonNull(scores.intervals().get(name), () -> "no interval of " + name);
        return new Estimate(value, interval.low(), interval.high());
    }
}
