package org.parasift.builder.bench.quality;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.builder.data.NewsData;
import org.parasift.builder.examples.LabelTable;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.examples.NewsExamples.Source;
import org.parasift.builder.measures.CleanedLine;
import org.parasift.builder.measures.RemovalCounts;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.markup.JsonLines;

/** Scores cleaners on scraped articles in other languages, from sites that the built-in model was not trained on. */
public final class ScrapedText {
    /** The texts of both sets, in the data folder. */
    public static final String ARTICLES = "languages/sites-dev.jsonl.xz";

    /** The labels of the development set, in the data folder. */
    public static final String DEVELOPMENT_LABELS = "languages/sites-dev-labels.csv";

    private static final long SEED = 1;

    /** The languages that have four fifths of the spam lines, and so dominate the overall result. */
    private static final Set<String> MOST_SPAM = Set.of("hi", "ta", "bn");

    private final SortedMap<String, String> hashes = new TreeMap<>();
    private final Map<String, JsonNode> records = new HashMap<>();
    private final List<Example> development;
    private final List<Example> test;

    /** Reads the development set from a data folder, and the test set from a label file for other articles in it. */
    public ScrapedText(Path data, Path testLabels) throws IOException {
        JsonLines.read(
                data.resolve(ARTICLES),
                List.of("id", "site", "language", "text"),
                hashes,
                (json, line) -> records.put(json.path("id").asText(), json));
        development = read(data.resolve(DEVELOPMENT_LABELS));
        test = read(testLabels);
    }

    private List<Example> read(Path file) throws IOException {
        LabelTable table = LabelTable.read(file);
        hashes.put(String.valueOf(file.getFileName()), table.hash());
        return NewsExamples.join(file, table, this::source, ARTICLES);
    }

    private Optional<Source> source(String id) {
        return records.containsKey(id)
                ? Optional.of(new Source(field(id, "text"), field(id, "site")))
                : Optional.empty();
    }

    /** Returns the rows of the test set. */
    public List<Example> test() {
        return Collections.unmodifiableList(test);
    }

    /** Returns the SHA-256 hash of every file read. */
    public SortedMap<String, String> hashes() {
        return Collections.unmodifiableSortedMap(hashes);
    }

    private String field(String article, String name) {
        JsonNode record = records.get(article);
        return record == null ? "" : record.path(name).asText();
    }

    /**
     * Cleans each article on its own, as {@code clean --any-topic} does.
     *
     * @param cleaners the cleaners by name, starting with the built-in one; the others appear only in the first table
     */
    public ScoreReport report(Map<String, ArticleCleaner> cleaners) {
        ArticleCleaner first = cleaners.values().iterator().next().anyTopic();
        List<Prediction> predictions = CleanedLine.removals(first, test);
        List<Table> tables = List.of(overall(cleaners), byLanguage(predictions), thresholds(first));
        SpamScores scores = SpamScores.of(predictions, SEED);
        return new ScoreReport("scraped", "Scraped text in other languages", tables, hashes, describe(test))
                .withFinding(
                        "On scraped articles in other languages, spam F1 is %.3f, or %.3f averaged by site, and %.1f%% of the story lines are kept.",
                        scores.f1().value(),
                        scores.meanF1OfSites(),
                        100 * scores.kept().value());
    }

    private Table overall(Map<String, ArticleCleaner> cleaners) {
        List<List<Object>> rows = new ArrayList<>();
        cleaners.forEach((name, cleaner) -> {
            List<Prediction> predictions = CleanedLine.removals(cleaner.anyTopic(), test);
            rows.add(row(name, SpamScores.of(predictions, SEED)));
        });
        SpamScores.ofRules(test.stream().filter(Example::isCounted).toList(), SEED)
                .forEach((rule, scores) -> rows.add(row(rule, scores)));
        String text = describe(test) + ", model-labelled. The model was not trained on these sites." + Table.BIAS_NOTE
                + " Intervals are 95% intervals by article.";
        String head = "Classifier | Spam F1 | Spam lines removed | Story lines kept | Mean F1 of sites with spam";
        return new Table("Test set", text, head, rows).withChart("Spam F1, higher is better", "Spam F1", "Classifier");
    }

    private static List<Object> row(String name, SpamScores scores) {
        return List.of(name, scores.f1(), scores.recall(), scores.kept(), scores.meanF1OfSites());
    }

    private Table byLanguage(List<Prediction> predictions) {
        List<List<Object>> rows = new ArrayList<>();
        Map<String, List<Prediction>> languages = predictions.stream()
                .collect(Collectors.groupingBy(row -> language(row.example()), TreeMap::new, Collectors.toList()));
        languages.forEach((language, own) -> {
            RemovalCounts counts = RemovalCounts.of(own);
            rows.add(List.of(
                    Locale.forLanguageTag(language).getDisplayLanguage(Locale.ENGLISH),
                    RemovalCounts.bySite(own).size(),
                    counts.spam(),
                    counts.spam() - counts.missed(),
                    counts.story(),
                    counts.lost()));
        });
        SpamScores others = SpamScores.of(
                predictions.stream()
                        .filter(row -> !MOST_SPAM.contains(language(row.example())))
                        .toList(),
                SEED);
        String text = String.format(
                Locale.ROOT,
                "Most languages have too few sites and spam lines for a rate, so these are counts. Without Hindi, Tamil"
                        + " and Bengali, spam F1 is %.3f and %.2f%% of the story lines are kept.",
                others.f1().value(),
                100 * others.kept().value());
        return new Table(
                "Test set by language", text, "Language | Sites | Spam lines | Removed | Story lines | Lost", rows);
    }

    private String language(Example row) {
        return field(row.article().id(), "language");
    }

    private Table thresholds(ArticleCleaner cleaner) {
        double usual = ParagraphClassifier.builtIn().model().policy().drop();
        List<List<Object>> rows = new ArrayList<>();
        for (double threshold :
                DoubleStream.of(0.5, 0.6, 0.7, usual, 0.9).sorted().toArray()) {
            List<Prediction> predictions = CleanedLine.removals(cleaner.dropThreshold(threshold), development);
            rows.add(List.of(
                    String.format(Locale.ROOT, threshold == usual ? "%.2f (default)" : "%.2f", threshold),
                    meanRecallOfSites(withLabel(predictions, NewsData.SPAM)),
                    meanRecallOfSites(withLabel(predictions, NewsData.ON_TOPIC)),
                    SpamScores.of(predictions, SEED).f1()));
        }
        return new Table(
                "Drop threshold on the development set",
                describe(development) + "." + Table.BIAS_NOTE
                        + " The fractions are averaged by site, because a few sites have most of the spam.",
                "Threshold | Spam lines removed | Story lines kept | Spam F1",
                rows);
    }

    private static double meanRecallOfSites(List<Prediction> ofOneLabel) {
        return RemovalCounts.bySite(ofOneLabel).stream()
                .mapToDouble(site -> 1 - (site.missed() + site.lost()) / (double) (site.spam() + site.story()))
                .average()
                .orElse(1);
    }

    private static List<Prediction> withLabel(List<Prediction> rows, String label) {
        return rows.stream().filter(row -> row.example().label().equals(label)).toList();
    }

    private static String describe(List<Example> rows) {
        long sites = rows.stream().map(Example::site).distinct().count();
        return Example.byArticle(rows).size() + " articles from " + sites + " sites";
    }
}
