package org.parasift.builder.bench.topic;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.builder.measures.TopicDraw;
import org.parasift.builder.topic.GeopoliticsTraining;
import org.parasift.builder.topic.TopicData;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.topic.TopicArticle;
import org.parasift.train.internal.topic.TopicLabel;

/** Cleans labelled articles as the command line does, and counts the topics that are reported. */
public final class TopicRun {
    /** Recent articles with boilerplate and a {@code subject} column. */
    public static final String RECENT = "fresh-articles.csv";

    /** Older articles with boilerplate, whose topics are in the label files. */
    public static final String OLDER = "articles-dev.csv";

    /** The same articles in English and many other languages. */
    public static final String TRANSLATIONS = "languages/ntrex-dev.jsonl.xz";

    /** Scraped articles in other languages, whose topics are in a label file. */
    public static final String SITES = "languages/sites-dev.jsonl.xz";

    /** More articles like those of {@link #SITES}. */
    public static final String MORE_SITES = "languages/more-sites.jsonl.xz";

    static final String SITE_LABELS = "topics/development-sites.csv";

    private static final String LABEL_COUNTS =
            "Geopolitics | Geopolitics dropped | Borderline | Borderline dropped | Other | Other dropped | Not checked";
    private static final String COUNTS = "Articles | Dropped | Review | Kept | Fraction dropped";
    private static final List<Double> THRESHOLDS = List.of(0.1, 0.15, 0.2, 0.25, 0.3, 0.4, 0.5, 0.6);

    /** The baseline's word stems, taken from the definition of geopolitics and not tuned. */
    private static final String KEYWORDS = "war, diplomac, diplomat, embass, foreign minist, treaty, alliance, nato,"
            + " united nations, border, espionage, tariff, sanction, military, troop, missile, nuclear, invasion,"
            + " ceasefire, insurgen, coup, rebel, militia, terroris, bandit, election, uprising, repression";

    /** Matches a stem at the start of a word; the two shortest, as in "warm" and "couple", only as whole words. */
    private static final Pattern KEYWORD =
            Pattern.compile("(?U:\\b)(?!(?:war|coup)(?!s?(?U:\\b)))(?:" + KEYWORDS.replace(", ", "|") + ")");

    private final Model model;
    private final ArticleCleaner cleaner;

    /**
     * Prepares a measurement.
     *
     * @throws BenchException if the model has no topic model
     */
    public TopicRun(Model model) {
        if (NewsModel.topicOf(model).isEmpty()) {
            throw new BenchException("the model has no topic model (expected one made by train --shipped)");
        }
        this.model = model;
        this.cleaner = ArticleCleaner.of(ParagraphClassifier.of(model));
    }

    private record Result(TopicArticle article, Topic topic) {}

    /** Measures the model on the files in the data folder; {@code labels} is the folder of the label files. */
    public ScoreReport run(Path data, Path labels) throws IOException {
        TopicData development = TopicData.development(data);
        SortedMap<String, String> hashes = new TreeMap<>(development.hashes());
        List<Result> results = classify(development);
        Path second = data.resolve(TopicData.SECOND_MULTILINGUAL_DEVELOPMENT);
        Map<String, List<Result>> multilingual = new LinkedHashMap<>();
        BiConsumer<String, TopicData> add = (name, set) -> {
            hashes.putAll(set.hashes());
            multilingual.put(name, classify(set));
        };
        add.accept("multi-dev", TopicData.labelled(data.resolve(TopicData.MULTILINGUAL_DEVELOPMENT)));
        add.accept("multi-dev-2", TopicDraw.SAMPLED.read(second));
        add.accept("sites-dev", TopicData.labelled(data.resolve(SITES), labels.resolve(SITE_LABELS)));
        add.accept("more-sites", TopicData.labelled(data.resolve(MORE_SITES), labels.resolve(SITE_LABELS)));
        TopicData test = TopicData.test(data, labels);
        hashes.putAll(test.hashes());
        List<Result> tested = classify(test);
        List<Table> tables = List.of(
                testSet(tested),
                purity(tested),
                byLabel(results),
                bySection(results),
                byThreshold(results),
                checks(data, labels, hashes),
                byInput(results),
                bySet(multilingual, classify(TopicDraw.MISSED.read(second))),
                byLanguage(multilingual.values().stream().flatMap(List::stream).toList()),
                Translations.compare(data.resolve(TRANSLATIONS), text -> topic("", text), hashes),
                SingleParagraphs.measure(model, test, development, labels, hashes));
        List<Topic> other = topics(tested, TopicLabel.OTHER);
        List<Topic> geopolitics = topics(tested, TopicLabel.GEOPOLITICS);
        String input = tested.size() + " test and " + results.size() + " development articles, model-labelled";
        return new ScoreReport("topic", "Topic model", tables, hashes, input)
                .withFinding(
                        "On the English test set, the topic model drops %d of %d off-topic articles and %d of %d"
                                + " geopolitics articles.",
                        count(other, Topic.Status.OFF_TOPIC),
                        other.size(),
                        count(geopolitics, Topic.Status.OFF_TOPIC),
                        geopolitics.size());
    }

    private List<Result> classify(TopicData data) {
        return data.articles().stream()
                .map(article -> new Result(article, topic(article.title(), article.text())))
                .toList();
    }

    private Topic topic(String title, String text) {
        return cleaner.withTitle(title).clean(text).topic().orElse(Topic.NOT_CHECKED);
    }

    private static Table testSet(List<Result> results) {
        List<List<Object>> rows = new ArrayList<>();
        for (TopicLabel label : List.of(TopicLabel.OTHER, TopicLabel.GEOPOLITICS, TopicLabel.BORDERLINE)) {
            List<Topic> topics = topics(results, label);
            BiConsumer<String, Integer> add = (system, dropped) -> rows.add(
                    List.of(label.text(), system, topics.size(), dropped, Estimate.binomial(dropped, topics.size())));
            add.accept("Parasift", count(topics, Topic.Status.OFF_TOPIC));
            add.accept("one keyword", withFewerKeywords(results, label, 1));
            add.accept("two keywords", withFewerKeywords(results, label, 2));
        }
        String text = "Random English articles that were not trained on." + Table.BIAS_NOTE + " The articles come from"
                + " the collections of the development set, and were model-labelled from title and lead without seeing"
                + " predictions.\n\nThe baselines keep articles with at least one or two of these word stems: "
                + KEYWORDS + ". Intervals are exact binomial 95% intervals.";
        return new Table("Test set", text, "Label | System | Articles | Dropped | Fraction dropped", rows)
                .withChart("Fraction dropped", "Fraction dropped", "System", "Label");
    }

    private static Table purity(List<Result> results) {
        List<List<Object>> rows = new ArrayList<>();
        for (boolean keepsDoubtful : List.of(true, false)) {
            List<Result> kept = results.stream()
                    .filter(result -> result.topic().status() != Topic.Status.OFF_TOPIC)
                    .filter(result -> keepsDoubtful || result.topic().status() != Topic.Status.REVIEW)
                    .toList();
            int geopolitics = topics(kept, TopicLabel.GEOPOLITICS).size();
            int other = topics(kept, TopicLabel.OTHER).size();
            int relevant = topics(results, TopicLabel.GEOPOLITICS).size();
            rows.add(List.of(
                    keepsDoubtful ? "sure and doubtful" : "sure",
                    kept.size(),
                    geopolitics,
                    kept.size() - geopolitics - other,
                    other,
                    Estimate.binomial(other, kept.size()),
                    Estimate.binomial(relevant - geopolitics, relevant)));
        }
        String text = "The articles of the test set that are kept by default, and with the review threshold as"
                + " `--topic-threshold`.";
        String columns = "Kept | Articles | Geopolitics | Borderline | Other | Fraction other | Geopolitics lost";
        return new Table("Purity", text, columns, rows);
    }

    private static int withFewerKeywords(List<Result> results, TopicLabel label, int required) {
        return (int) results.stream()
                .map(Result::article)
                .filter(article -> article.label() == label)
                .map(article -> KEYWORD.matcher((article.title() + "\n" + article.text()).toLowerCase(Locale.ROOT)))
                .filter(matcher ->
                        matcher.results().map(MatchResult::group).distinct().count() < required)
                .count();
    }

    private static Table byLabel(List<Result> results) {
        List<List<Object>> rows = new ArrayList<>();
        for (TopicLabel label : TopicLabel.values()) {
            rows.add(row(topics(results, label), label.text()));
        }
        String text = "No article of `topics-dev` was trained on, but the thresholds were chosen on it. Articles marked"
                + " for review are kept too. Borderline articles count neither as lost nor as missed.";
        return new Table("Development set", text, "Label | " + COUNTS, rows);
    }

    private static Table bySection(List<Result> results) {
        List<List<Object>> rows = new ArrayList<>();
        for (TopicLabel label : TopicLabel.values()) {
            results.stream()
                    .filter(result -> result.article().label() == label)
                    .collect(Collectors.groupingBy(
                            result -> result.article().section(), TreeMap::new, Collectors.toList()))
                    .forEach((section, some) -> rows.add(row(topics(some, label), label.text(), section)));
        }
        return new Table("By section", "The articles of `topics-dev`.", "Label | Section | " + COUNTS, rows);
    }

    private static Table byThreshold(List<Result> results) {
        List<List<Object>> rows = new ArrayList<>();
        for (double threshold : THRESHOLDS) {
            List<Object> row = new ArrayList<>(List.of(Double.toString(threshold)));
            for (TopicLabel label : TopicLabel.values()) {
                row.add((int) topics(results, label).stream()
                        .filter(topic -> topic.probability().orElse(1) < threshold)
                        .count());
            }
            rows.add(row);
        }
        String text = "Articles of `topics-dev` dropped at each value of `--topic-threshold`.";
        return new Table("By threshold", text, "Threshold | Geopolitics | Borderline | Other", rows);
    }

    private Table checks(Path data, Path labels, Map<String, String> hashes) throws IOException {
        // The subject column is read in place of the site, to select the geopolitics articles.
        CsvColumns byTopic = new CsvColumns("article", "paragraph", "label", "text", "kind", "sure", "subject");
        Corpus recent = CorpusReader.readCsv(data.resolve(RECENT), byTopic);
        Corpus older = CorpusReader.readCsv(data.resolve(OLDER), CsvColumns.USUAL);
        hashes.putAll(recent.sha256ByFile());
        hashes.putAll(older.sha256ByFile());
        List<List<Object>> rows = new ArrayList<>();
        String geopolitics = TopicLabel.GEOPOLITICS.text();
        rows.add(row(classify(recent, row -> row.site().equals(geopolitics)), RECENT, geopolitics));
        Map<String, TopicLabel> known = TopicData.labels(labels);
        for (TopicLabel label : TopicLabel.values()) {
            rows.add(row(classify(older, row -> known.get(row.article().id()) == label), OLDER, label.text()));
        }
        rows.add(row(classify(older, row -> !known.containsKey(row.article().id())), OLDER, "no label"));
        String text = "Articles with their boilerplate and without a title field. The labels of `" + RECENT
                + "` count borderline stories as geopolitics, and some of its articles are in the training pool. The articles of `"
                + OLDER + "` are held out, but their sites are not.";
        return new Table("Other sets", text, "File | Label | " + COUNTS, rows);
    }

    private List<Topic> classify(Corpus corpus, Predicate<Example> selected) {
        return corpus.examples().stream()
                .filter(selected)
                .map(Example::article)
                .distinct()
                .map(article -> topic("", article.text()))
                .toList();
    }

    private Table byInput(List<Result> results) {
        List<List<Object>> rows = new ArrayList<>();
        for (boolean lead : List.of(false, true)) {
            for (TopicLabel label : List.of(TopicLabel.GEOPOLITICS, TopicLabel.OTHER)) {
                List<Topic> topics = results.stream()
                        .map(Result::article)
                        .filter(article -> article.label() == label)
                        .map(article -> topic("", lead ? GeopoliticsTraining.lead(article.text()) : article.text()))
                        .toList();
                rows.add(row(topics, lead ? "first 50 words" : "whole text", label.text()));
            }
        }
        return new Table("Without a title", "The articles of `topics-dev`.", "Input | Label | " + COUNTS, rows);
    }

    private static Table bySet(Map<String, List<Result>> sets, List<Result> missed) {
        List<List<Object>> rows = new ArrayList<>();
        sets.forEach((name, results) -> rows.add(labelCounts(name, results)));
        rows.add(labelCounts("multi-dev-2, missed", missed));
        String text = "No article was trained on, and the margins are computed from other articles." + Table.BIAS_NOTE
                + " The last row has hard cases, which were selected from another model's errors."
                + " Articles that are not checked are kept.";
        return new Table("Other languages", text, "Set | " + LABEL_COUNTS, rows);
    }

    private static Table byLanguage(List<Result> results) {
        List<List<Object>> rows = new ArrayList<>();
        results.stream()
                .collect(
                        Collectors.groupingBy(result -> result.article().language(), TreeMap::new, Collectors.toList()))
                .forEach((language, some) -> rows.add(labelCounts(language, some)));
        rows.add(labelCounts("all", results));
        String text = "The four sets above, without the missed articles.";
        return new Table("By language", text, "Language | " + LABEL_COUNTS, rows);
    }

    private static List<Object> labelCounts(String name, List<Result> results) {
        List<Object> row = new ArrayList<>(List.of(name));
        for (TopicLabel label : TopicLabel.values()) {
            List<Topic> topics = topics(results, label);
            row.addAll(List.of(topics.size(), count(topics, Topic.Status.OFF_TOPIC)));
        }
        row.add(count(results.stream().map(Result::topic).toList(), Topic.Status.NOT_CHECKED));
        return row;
    }

    private static List<Topic> topics(List<Result> results, TopicLabel label) {
        return results.stream()
                .filter(result -> result.article().label() == label)
                .map(Result::topic)
                .toList();
    }

    private static List<Object> row(List<Topic> topics, String... names) {
        int all = topics.size();
        int dropped = count(topics, Topic.Status.OFF_TOPIC);
        int review = count(topics, Topic.Status.REVIEW);
        List<Object> row = new ArrayList<>(List.of(names));
        row.addAll(List.of(all, dropped, review, all - dropped - review, Estimate.binomial(dropped, all)));
        return row;
    }

    private static int count(List<Topic> topics, Topic.Status status) {
        return (int) topics.stream().filter(topic -> topic.status() == status).count();
    }
}
