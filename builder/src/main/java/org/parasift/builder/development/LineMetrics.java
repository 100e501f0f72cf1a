package org.parasift.builder.development;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.parasift.builder.data.NewsData;
import org.parasift.builder.development.ChangedDecisions.Unit;
import org.parasift.builder.development.Metric.Fraction;
import org.parasift.builder.development.Metric.Kind;
import org.parasift.builder.measures.CleanedLine;
import org.parasift.builder.measures.RemovalCounts;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.eval.PairedComparison;

/** Scores what cleaning does to labelled lines, with the topic filter off. */
final class LineMetrics {
    private LineMetrics() {}

    /** Scores rows that have both labels. */
    static SetResult score(String title, String file, UnseenRows rows, ModelPair models, long seed) {
        List<Observation<CleanedLine>> lines = cleanWithBoth(rows, models);
        PairedPredictions predictions = new PairedPredictions(
                lines.stream().map(pair -> pair.a().prediction()).toList(),
                lines.stream().map(pair -> pair.b().prediction()).toList(),
                rows.sites());
        PairedComparison comparison = predictions.compare(seed);
        List<Metric> metrics = List.of(
                Metric.f1("spam F1", comparison),
                Metrics.mean(
                        "spam F1 per site",
                        Kind.OTHER,
                        f1OfSitesWithSpam(Observation.bySite(lines, LineMetrics::count)),
                        seed),
                Metrics.mean("on-topic recall", Kind.STORY, predictions.hits(NewsData.ON_TOPIC), seed),
                Metrics.fraction("story characters kept", Kind.STORY, storyChars(lines), seed),
                Metrics.meanOfSites("spam recall per site", Kind.OTHER, predictions.hits(NewsData.SPAM), seed),
                Metric.averagePrecision(comparison));
        return rows.result(title, file, metrics).with(changedDecisions(lines));
    }

    /** Scores the removal of spam, overall and for each of the {@code kinds} that occurs, and the story that is kept. */
    static SetResult scoreNotices(
            String title, String file, UnseenRows rows, List<String> kinds, ModelPair models, long seed) {
        List<Observation<CleanedLine>> lines = cleanWithBoth(rows, models);
        List<Metric> metrics = new ArrayList<>();
        metrics.add(Metrics.mean("notices removed", Kind.OTHER, hits(lines, NewsData::isSpam), seed));
        for (String kind : kinds) {
            List<Observation<Double>> hits = hits(lines, row -> row.kind().equals(kind));
            if (!hits.isEmpty()) {
                metrics.add(Metrics.mean(kind + " removed", Kind.OTHER, hits, seed));
            }
        }
        metrics.add(Metrics.mean("on-topic recall", Kind.STORY, hits(lines, row -> !NewsData.isSpam(row)), seed));
        metrics.add(Metrics.fraction("story characters kept", Kind.STORY, storyChars(lines), seed));
        return rows.result(title, file, metrics).with(changedDecisions(lines));
    }

    private static ChangedDecisions changedDecisions(List<Observation<CleanedLine>> lines) {
        return ChangedDecisions.of(Unit.LINE, hits(lines, row -> !NewsData.isSpam(row)), hits(lines, NewsData::isSpam));
    }

    private static List<Observation<Double>> hits(List<Observation<CleanedLine>> lines, Predicate<Example> selected) {
        return Observation.values(
                lines.stream().filter(pair -> selected.test(pair.a().row())).toList(),
                line -> line.prediction().isWrong() ? 0 : 1);
    }

    private static List<Observation<CleanedLine>> cleanWithBoth(UnseenRows rows, ModelPair models) {
        List<CleanedLine> a = clean(rows, models.a());
        List<CleanedLine> b = clean(rows, models.b());
        return IntStream.range(0, a.size())
                .mapToObj(i -> new Observation<>(rows.sites().of(a.get(i).row()), a.get(i), b.get(i)))
                .toList();
    }

    private static List<CleanedLine> clean(UnseenRows rows, ComparedModel model) {
        return CleanedLine.of(model.cleaner().anyTopic(), rows.corpus().counted());
    }

    /** Returns the F1 of each site that has spam; their mean gives a site with little spam the same weight. */
    static List<Observation<Double>> f1OfSitesWithSpam(List<Observation<RemovalCounts>> sites) {
        return Observation.values(
                sites.stream().filter(site -> site.a().spam() > 0).toList(), RemovalCounts::f1);
    }

    private static RemovalCounts count(List<CleanedLine> lines) {
        return RemovalCounts.of(lines.stream().map(CleanedLine::prediction).toList());
    }

    /** Counts the segments that are cut from a line too, so a line that mixes story and boilerplate counts nothing. */
    private static List<Observation<Fraction>> storyChars(List<Observation<CleanedLine>> lines) {
        return lines.stream()
                .map(pair -> pair.map(line -> line.row().sure() == Sure.YES && !NewsData.isSpam(line.row())
                        ? new Fraction(line.keptChars(), line.row().text().length())
                        : new Fraction(0, 0)))
                .toList();
    }
}
