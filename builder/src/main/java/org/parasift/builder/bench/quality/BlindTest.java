package org.parasift.builder.bench.quality;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.builder.data.RecentArticles;
import org.parasift.builder.measures.CleanedLine;
import org.parasift.classify.ArticleCleaner;
import org.parasift.train.corpus.Example;

/** Scores cleaners on the blind test set. It reports totals only, so that nobody can tune on the errors. */
public final class BlindTest {
    private static final long SEED = 1;

    private BlindTest() {}

    /**
     * Cleans the test articles as {@code clean --any-topic} does.
     *
     * @param cleaners the cleaners by name; the finding is about the first
     */
    public static ScoreReport report(RecentArticles data, Map<String, ArticleCleaner> cleaners) {
        List<List<Object>> rows = new ArrayList<>();
        List<SpamScores> own = new ArrayList<>();
        cleaners.forEach((name, cleaner) -> {
            own.add(SpamScores.of(CleanedLine.removals(cleaner.anyTopic(), data.test()), SEED));
            rows.add(row(name, own.getLast()));
        });
        List<Example> counted = data.test().stream().filter(Example::isCounted).toList();
        SpamScores.ofRules(counted, SEED).forEach((rule, scores) -> rows.add(row(rule, scores)));
        int articles = Example.byArticle(data.test()).size();
        Table table = new Table(
                "Blind test",
                "English articles as other people's scrapers saved them, one from each of " + articles
                        + " random sites that are in no other data set. They are model-labelled. Nothing was"
                        + " trained on these sites." + Table.BIAS_NOTE
                        + " Intervals are 95% intervals by article, widened to exact"
                        + " binomial bounds where errors are few.",
                "Classifier | Rows | Spam | F1 | Precision | Recall | On-topic recall | Mean F1 of sites with spam",
                rows);
        return new ScoreReport(
                        "blind",
                        "Boilerplate removal on unseen sites",
                        List.of(table.withChart("Spam F1, higher is better", "F1", "Classifier")),
                        data.hashes(),
                        articles + " articles")
                .withFinding(
                        "On %d articles from unseen sites, spam F1 is %.3f and on-topic recall is %.1f%%.",
                        articles,
                        own.getFirst().f1().value(),
                        100 * own.getFirst().kept().value());
    }

    private static List<Object> row(String name, SpamScores of) {
        return List.of(name, of.rows(), of.spam(), of.f1(), of.precision(), of.recall(), of.kept(), of.meanF1OfSites());
    }
}
