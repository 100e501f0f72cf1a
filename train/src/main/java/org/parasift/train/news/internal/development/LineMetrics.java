package org.parasift.train.news.internal.development;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Verdict;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.eval.PairedComparison;
import org.parasift.train.eval.Prediction;
import org.parasift.train.news.NewsData;
import org.parasift.train.news.internal.development.Metric.Fraction;
import org.parasift.train.news.internal.development.Metric.Kind;
import org.parasift.train.news.internal.measures.RemovalCounts;

/** Scores what cleaning does to labelled lines, with the topic filter off. */
final class LineMetrics {
    /** A cleaned line, and the number of its characters that remain. */
    private record Line(Prediction prediction, int keptChars) {
        Example row() {
            return prediction.example();
        }
    }

    private LineMetrics() {}

    /** Returns the metrics of rows that have both labels. */
    static List<Metric> of(UnseenRows rows, ModelPair models, long seed) {
        List<Observation<Line>> lines = cleanWithBoth(rows, models);
        PairedPredictions predictions = new PairedPredictions(
                lines.stream().map(pair -> pair.a().prediction).toList(),
                lines.stream().map(pair -> pair.b().prediction).toList(),
                rows.sites());
        PairedComparison comparison = predictions.compare(seed);
        return List.of(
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
    }

    /** Returns the removal of spam, overall and for each of the {@code kinds} that occurs, and the story that is kept. */
    static List<Metric> ofNotices(UnseenRows rows, List<String> kinds, ModelPair models, long seed) {
        List<Observation<Line>> lines = cleanWithBoth(rows, models);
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
        return metrics;
    }

    private static List<Observation<Double>> hits(List<Observation<Line>> lines, Predicate<Example> selected) {
        return Observation.values(
                lines.stream().filter(pair -> selected.test(pair.a().row())).toList(),
                line -> line.prediction.isWrong() ? 0 : 1);
    }

    private static List<Observation<Line>> cleanWithBoth(UnseenRows rows, ModelPair models) {
        List<Line> a = clean(rows, models.a());
        List<Line> b = clean(rows, models.b());
        return IntStream.range(0, a.size())
                .mapToObj(i -> new Observation<>(rows.sites().of(a.get(i).row()), a.get(i), b.get(i)))
                .toList();
    }

    private static List<Line> clean(UnseenRows rows, ComparedModel model) {
        ArticleCleaner cleaner = model.cleaner().anyTopic();
        return rows.articles().parallelStream()
                .flatMap(article -> {
                    Example first = article.get(0);
                    CleanedArticle cleaned = cleaner.with(first::configure).clean(first.article());
                    return article.stream().map(row -> line(row, cleaned));
                })
                .toList();
    }

    private static Line line(Example row, CleanedArticle cleaned) {
        Verdict verdict = cleaned.verdicts().get(row.paragraph());
        String label = cleaned.isRemoved(row.paragraph()) ? NewsData.SPAM : NewsData.ON_TOPIC;
        List<Double> probabilities =
                NewsData.LABELS.stream().map(verdict::probability).toList();
        return new Line(
                new Prediction(row, label, probabilities),
                cleaned.text(row.paragraph()).length());
    }

    /** Returns the F1 of each site that has spam; their mean gives a site with little spam the same weight. */
    static List<Observation<Double>> f1OfSitesWithSpam(List<Observation<RemovalCounts>> sites) {
        return Observation.values(
                sites.stream().filter(site -> site.a().spam() > 0).toList(), RemovalCounts::f1);
    }

    private static RemovalCounts count(List<Line> lines) {
        RemovalCounts counts = new RemovalCounts();
        for (Line line : lines) {
            boolean removed = line.prediction.label().equals(NewsData.SPAM);
            counts.add(NewsData.isSpam(line.row()), removed, line.row().text().length());
        }
        return counts;
    }

    /** Counts the segments that are cut from a line too, so a line that mixes story and boilerplate counts nothing. */
    private static List<Observation<Fraction>> storyChars(List<Observation<Line>> lines) {
        return lines.stream()
                .map(pair -> pair.map(line -> line.row().sure() == Sure.YES && !NewsData.isSpam(line.row())
                        ? new Fraction(line.keptChars, line.row().text().length())
                        : new Fraction(0, 0)))
                .toList();
    }
}
