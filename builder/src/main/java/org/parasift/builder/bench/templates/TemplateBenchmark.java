package org.parasift.builder.bench.templates;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.builder.data.RecentArticles;
import org.parasift.builder.measures.CleanedLine;
import org.parasift.builder.measures.LabelledSite;
import org.parasift.builder.measures.LabelledSite.Label;
import org.parasift.builder.measures.RemovalCounts;
import org.parasift.builder.measures.SiteArticle;
import org.parasift.builder.measures.SiteRemovals;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.metrics.Bootstrap;

/** Measures cleaning with site templates, and at several drop thresholds. It reports totals only. */
public final class TemplateBenchmark {
    private static final String MODEL = "model alone";
    private static final String TEMPLATES = "model and site templates";
    private static final String BASELINES = " The counting rule removes a line that is in three stories of its site and"
            + " has a spam probability of 0.1, or in five stories and a quarter of the site's. Deduplication removes"
            + " every line that occurs twice in the corpus, after CCNet's normalization.";
    private static final double[] THRESHOLDS = {0.95, 0.9, 0.7, 0.6, 0.5, 0.4, 0.3};
    private static final int ROUNDS = 1000;
    private static final long SEED = 1;

    private final ParagraphClassifier classifier;

    /** Creates the benchmark for a classifier, whose topic filter is not used. */
    public TemplateBenchmark(ParagraphClassifier classifier) {
        this.classifier = classifier.anyTopic();
    }

    /** Measures templates on the test and development sites, and the thresholds on the blind test set. */
    public ScoreReport run(SiteCorpora corpora, RecentArticles blind) throws IOException {
        List<LabelledSite> englishSites = corpora.english();
        List<LabelledSite> englishTest = corpora.englishTest();
        List<LabelledSite> otherSites = corpora.otherLanguages();
        List<LabelledSite> otherTest = corpora.otherLanguagesTest();
        List<LabelledSite> trainingSites = corpora.recurringLines();
        Map<String, List<RemovalCounts>> english = bySite(englishTest);
        List<Table> tables = List.of(
                table(
                        "English, test set",
                        describe(englishTest)
                                + " The model was not trained on these sites, and already finds almost all of their"
                                + " boilerplate. Two sites supply over half of it."
                                + BASELINES,
                        english),
                table(
                        "English, development set",
                        describe(englishSites)
                                + Table.BIAS_NOTE
                                + " The counting rule was tuned on these lines too. Two sites supply most of the boilerplate."
                                + "\n\nThe articles are cleaned as they were scraped. `bench quality` scores the same lines without"
                                + " the blank lines between them. These affect which lines are joined into one paragraph, so its"
                                + " F1 differs from that of the model alone.",
                        bySite(englishSites)),
                table(
                        "Other languages, development set",
                        describe(otherSites) + " The model was not trained on these sites." + Table.BIAS_NOTE,
                        bySite(otherSites)),
                table(
                        "Other languages, test set",
                        describe(otherTest) + " These are other articles from the same sites." + Table.BIAS_NOTE,
                        bySite(otherTest)),
                table(
                        "Recurring lines of the training sites",
                        describe(trainingSites)
                                + " Each is one occurrence of a recurring line, so the last column leaves out all other story"
                                + " text. The model was trained on many of these sites, and the thresholds of the templates"
                                + " were chosen on these lines.",
                        bySite(trainingSites)),
                thresholds(blind.test()));
        SortedMap<String, String> hashes = new TreeMap<>(blind.hashes());
        hashes.putAll(corpora.hashes());
        RemovalCounts before = total(english.getOrDefault(MODEL, List.of()));
        RemovalCounts after = total(english.getOrDefault(TEMPLATES, List.of()));
        String input = "model-labelled lines of articles from other people's scrapers";
        return new ScoreReport("templates", "Site templates and the drop threshold", tables, hashes, input)
                .withFinding(
                        "On the %d English test sites, templates change spam F1 from %.3f to %.3f, and %.2f%% of the story"
                                + " characters are kept.",
                        englishTest.size(), before.f1(), after.f1(), 100 * after.storyCharsKept());
    }

    /** Returns each method's counts for each site. */
    Map<String, List<RemovalCounts>> bySite(List<LabelledSite> sites) throws IOException {
        List<SiteArticle> corpus =
                sites.stream().flatMap(site -> site.articles().stream()).toList();
        Deduplication duplicates = new Deduplication(corpus);
        Predicate<Label> deduplication = label -> duplicates.removes(label.line());
        SiteRemovals removals = new SiteRemovals(sites, classifier);

        Map<String, List<RemovalCounts>> results = new LinkedHashMap<>();
        results.put(TEMPLATES, removals.withTemplates());
        results.put(MODEL, removals.withRule(label -> false));
        results.put("model and counting rule", removals.withCountingRule());
        results.put("model and deduplication", removals.withRule(deduplication));
        results.put("deduplication alone", removals.ofRule(deduplication));
        return results;
    }

    private static Table table(String title, String text, Map<String, List<RemovalCounts>> results) {
        List<List<Object>> rows = new ArrayList<>();
        results.forEach((method, sites) -> {
            RemovalCounts total = total(sites);
            Bootstrap intervals = new Bootstrap(sites.size(), ROUNDS, SEED, weights ->
                    new double[] {RemovalCounts.sum(sites, weights).f1()});
            rows.add(List.of(
                    method.equals(TEMPLATES) ? TableValue.strong(method) : method,
                    new Estimate(total.f1(), intervals.low(0), intervals.high(0)),
                    RemovalCounts.meanF1(sites),
                    total.f1OfChars(),
                    total.missed(),
                    total.lost(),
                    total.storyCharsKept()));
        });
        String head = "Method | Spam F1 | Mean F1 of sites with spam | Spam F1 by characters | Spam lines missed"
                + " | Story lines lost | Story characters kept";
        return new Table(title, text + " Intervals are 95% intervals by site.", head, rows)
                .withChart("Spam F1, higher is better", "Spam F1", "Method");
    }

    private Table thresholds(List<Example> test) {
        double usual = classifier.model().policy().drop();
        Map<String, List<Example>> articles = Example.byArticle(test);
        List<List<Object>> rows = new ArrayList<>();
        for (double threshold : DoubleStream.concat(Arrays.stream(THRESHOLDS), DoubleStream.of(usual))
                .sorted()
                .toArray()) {
            ArticleCleaner cleaner = ArticleCleaner.of(classifier).dropThreshold(threshold);
            RemovalCounts counts = RemovalCounts.of(CleanedLine.removals(cleaner, test));
            String name = String.format(Locale.ROOT, "%.2f", threshold);
            rows.add(List.of(
                    threshold == usual ? TableValue.strong(name + " (default)") : name,
                    counts.spamRemoved(),
                    counts.storyLinesKept(),
                    counts.storyCharsKept(),
                    counts.f1()));
        }
        return new Table(
                "Drop threshold",
                "The model alone on the blind test set: " + articles.size()
                        + " English articles, each from another site." + Table.BIAS_NOTE,
                "Threshold | Spam lines removed | Story lines kept | Story characters kept | Spam F1",
                rows);
    }

    private static String describe(List<LabelledSite> sites) {
        List<Label> labels =
                sites.stream().flatMap(site -> site.labels().stream()).toList();
        return String.format(
                Locale.ROOT,
                "Templates are learned from %,d articles of %d sites, and scored on %,d lines (%,d spam) in %d of them.",
                sites.stream().mapToInt(site -> site.articles().size()).sum(),
                sites.size(),
                labels.size(),
                labels.stream().filter(Label::spam).count(),
                labels.stream()
                        .map(label -> label.article().article().id())
                        .distinct()
                        .count());
    }

    private static RemovalCounts total(List<RemovalCounts> sites) {
        double[] once = new double[sites.size()];
        Arrays.fill(once, 1);
        return RemovalCounts.sum(sites, once);
    }
}
