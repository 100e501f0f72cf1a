package org.parasift.builder.bench.pages;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.builder.measures.Retention;
import org.parasift.builder.measures.ScraperCorpus;
import org.parasift.train.internal.metrics.Bootstrap;

/** Lays out the scores by language group and by scraper, and lists the worst texts. It quotes no text. */
final class ScraperReport {
    static final String OURS = "Parasift";

    private static final String KEPT = "Story kept (%)";
    private static final String COLUMNS =
            "Method | Texts | " + KEPT + " | Boilerplate removed (%) | Damaged | Ruined | Relevant texts dropped";
    private static final String NO_VALUE = "–";
    private static final int WORST = 30;
    private static final int ROUNDS = 1000;
    private static final long SEED = 1;

    private ScraperReport() {}

    /** Returns the report for the scores of all methods, of which there must be at least one. */
    static ScoreReport of(ScraperCorpus corpus, List<TextScore> scores) {
        List<TextScore> ours = select(scores, score -> score.method().equals(OURS));
        int texts =
                corpus.pages().stream().mapToInt(page -> page.texts().size()).sum();
        String input = String.format(
                Locale.ROOT,
                "%,d texts of %,d pages from %,d sites; skipped %,d texts with under %d word 4-grams of the story",
                ours.size(),
                groups(ours, score -> score.page().id()).size(),
                groups(ours, score -> score.page().site()).size(),
                texts - ours.size(),
                Retention.LEAST_STORY);
        List<Table> tables = List.of(byLanguage(scores), byScraper(scores), worst(ours), dropped(ours));
        String removed = mean(ours, score -> score.retention().boilerplateRemoved())
                .map(mean -> String.format(Locale.ROOT, " and removes %.0f%% of the boilerplate", 100 * mean.value()))
                .orElse("");
        return new ScoreReport("scrapers", "Output of real scrapers", tables, corpus.hashes(), input)
                .withFinding(
                        "Parasift keeps %.1f%% of the story%s. Of %,d texts, it damages %,d and ruins %,d.",
                        100 * storyKept(ours).value(),
                        removed,
                        ours.size(),
                        count(ours, score -> score.retention().isDamaged()),
                        count(ours, score -> score.retention().isRuined()));
    }

    /** Says before the finding and above each table that the model was trained on the pages. */
    static ScoreReport asTrainingScores(ScoreReport report) {
        String note = "Parasift's figures are training scores: the model was trained on these pages.";
        List<Table> tables = report.tables().stream()
                .map(table ->
                        new Table(table.title(), note + " " + table.text(), table.head(), table.rows(), table.chart()))
                .toList();
        return new ScoreReport(
                report.name(), report.title(), tables, report.hashes(), report.input(), note + " " + report.finding());
    }

    private static Table byLanguage(List<TextScore> scores) {
        Predicate<TextScore> english = score -> score.page().language().equals("en");
        List<List<Object>> rows = new ArrayList<>(rows("All", scores));
        rows.addAll(rows("English", select(scores, english)));
        rows.addAll(rows("Other", select(scores, english.negate())));
        String text = "The story is the distinct word 4-grams of a scraper's text that are in the page's ground truth."
                + " Boilerplate is the other words, except the headline, standfirst and captions. Link targets and"
                + " images are not text. Percentages are means over texts, with 95% intervals by site; the boilerplate"
                + " removed counts only texts with at least " + Retention.LEAST_BOILERPLATE + " words of it. A text is"
                + " damaged if `clean --any-topic` loses over a tenth of its story, and ruined if over half. It is"
                + " relevant if the topic filter calls the page's ground truth on-topic, and dropped if `clean` removes"
                + " it as off-topic.";
        return new Table("By language", text, "Language | " + COLUMNS, rows)
                .withChart("Story kept (%), higher is better", KEPT, "Method", "Language");
    }

    private static Table byScraper(List<TextScore> scores) {
        List<List<Object>> rows = new ArrayList<>();
        groups(scores, TextScore::scraper).forEach((scraper, own) -> rows.addAll(rows(scraper, own)));
        return new Table("By scraper", "The same measures, in all languages.", "Scraper | " + COLUMNS, rows);
    }

    private static Table worst(List<TextScore> ours) {
        List<List<Object>> rows = ours.stream()
                .filter(score -> score.retention().isDamaged())
                .sorted(Comparator.comparingDouble(score -> score.retention().storyKept()))
                .limit(WORST)
                .map(score -> List.<Object>of(
                        score.page().id(),
                        score.scraper(),
                        score.page().language(),
                        score.retention().before().story(),
                        TableValue.formatted("%.1f", 100 * score.retention().storyKept())))
                .toList();
        String text = "Up to " + WORST + " of the texts that Parasift damages, the worst first.";
        return new Table("Worst texts", text, "Page | Scraper | Language | Story 4-grams | " + KEPT, rows);
    }

    private static Table dropped(List<TextScore> ours) {
        List<List<Object>> rows = new ArrayList<>();
        groups(select(ours, TextScore::isDropped), score -> score.page().id())
                .forEach((id, own) -> rows.add(
                        List.of(id, own.stream().map(TextScore::scraper).collect(Collectors.joining(", ")))));
        String text = "The on-topic pages of which Parasift drops a text as off-topic.";
        return new Table("Relevant texts dropped", text, "Page | Scrapers", rows);
    }

    /** Returns one row per method, or none if there are no scores. */
    private static List<List<Object>> rows(String group, List<TextScore> scores) {
        List<List<Object>> rows = new ArrayList<>();
        groups(scores, TextScore::method)
                .forEach((method, own) -> rows.add(List.of(
                        group,
                        method,
                        own.size(),
                        TableValue.percent(storyKept(own)),
                        mean(own, score -> score.retention().boilerplateRemoved())
                                .map(TableValue::percent)
                                .orElse(TableValue.of(NO_VALUE)),
                        count(own, score -> score.retention().isDamaged()),
                        count(own, score -> score.retention().isRuined()),
                        droppedOfRelevant(own))));
        return rows;
    }

    private static TableValue droppedOfRelevant(List<TextScore> scores) {
        int relevant = count(scores, TextScore::isRelevant);
        return relevant == 0
                ? TableValue.of(NO_VALUE)
                : TableValue.formatted(count(scores, TextScore::isDropped) + " of " + relevant);
    }

    private static Estimate storyKept(List<TextScore> scores) {
        return mean(scores, score -> OptionalDouble.of(score.retention().storyKept()))
                .orElseThrow();
    }

    /** Returns the mean over the texts that have the metric, with an interval from resampling sites. */
    private static Optional<Estimate> mean(List<TextScore> scores, Function<TextScore, OptionalDouble> metric) {
        Collection<List<TextScore>> sites = groups(
                        select(scores, score -> metric.apply(score).isPresent()),
                        score -> score.page().site())
                .values();
        if (sites.isEmpty()) {
            return Optional.empty();
        }
        double[] sizes = sites.stream().mapToDouble(List::size).toArray();
        double[] sums = sites.stream()
                .mapToDouble(site -> site.stream()
                        .mapToDouble(score -> metric.apply(score).orElseThrow())
                        .sum())
                .toArray();
        Bootstrap intervals =
                new Bootstrap(sites.size(), ROUNDS, SEED, draws -> new double[] {dot(draws, sums) / dot(draws, sizes)});
        double mean = DoubleStream.of(sums).sum() / DoubleStream.of(sizes).sum();
        return Optional.of(new Estimate(mean, intervals.low(0), intervals.high(0)));
    }

    private static double dot(double[] weights, double[] values) {
        double sum = 0;
        for (int i = 0; i < values.length; i++) {
            sum += weights[i] * values[i];
        }
        return sum;
    }

    /** Groups scores in order of first appearance. */
    private static Map<String, List<TextScore>> groups(List<TextScore> scores, Function<TextScore, String> key) {
        return scores.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    private static List<TextScore> select(List<TextScore> scores, Predicate<TextScore> condition) {
        return scores.stream().filter(condition).toList();
    }

    private static int count(List<TextScore> scores, Predicate<TextScore> condition) {
        return select(scores, condition).size();
    }
}
