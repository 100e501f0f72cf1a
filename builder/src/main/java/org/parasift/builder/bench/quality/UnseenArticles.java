package org.parasift.builder.bench.quality;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.Table;
import org.parasift.builder.data.NewsData;
import org.parasift.builder.data.SplicingArticle;
import org.parasift.builder.data.SplicingPool;
import org.parasift.builder.examples.Prose;
import org.parasift.builder.topic.TopicData;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.text.Clusters;
import org.parasift.train.internal.topic.TopicArticle;
import org.parasift.train.internal.topic.TopicLabel;

/**
 * Development articles that the built-in model was not trained on.
 *
 * @param sets the labelled lines by the name of their set, starting with English
 * @param pool the English articles from which {@link TestSplices} makes more
 * @param hashes the SHA-256 hash of each file
 */
public record UnseenArticles(Map<String, List<Example>> sets, SplicingPool pool, SortedMap<String, String> hashes) {
    private static final String ENGLISH = "english-sites-labels.csv";
    private static final String MORE_SITES = "languages/more-sites-labels.csv";

    /** The files of the data folder that {@link #read} requires. */
    public static final List<String> FILES =
            List.of(ENGLISH, ScrapedText.DEVELOPMENT_LABELS, MORE_SITES, TopicData.DEVELOPMENT);

    static final String CAVEAT = "The network was not trained on these model-labelled articles." + Table.BIAS_NOTE;

    private static final int MAX_HOSTS = 150;
    private static final int QUICK_ARTICLES = 20;

    /** Reads a data folder, or if {@code quick} the first articles of each file. */
    public static UnseenArticles read(Path folder, boolean quick) throws IOException {
        int limit = quick ? QUICK_ARTICLES : Integer.MAX_VALUE;
        TopicData topics = TopicData.development(folder);
        SortedMap<String, String> hashes = new TreeMap<>(topics.hashes());
        Map<String, List<Example>> sets = new LinkedHashMap<>();
        sets.put("English sites", labelled(folder.resolve(ENGLISH), limit, hashes));
        sets.put("other languages", labelled(folder.resolve(ScrapedText.DEVELOPMENT_LABELS), limit, hashes));
        sets.put("more sites", labelled(folder.resolve(MORE_SITES), limit, hashes));
        return new UnseenArticles(
                sets, poolOf(topics.articles().stream().limit(limit).toList()), hashes);
    }

    private static List<Example> labelled(Path file, int limit, Map<String, String> hashes) throws IOException {
        Corpus corpus = CorpusReader.readCsv(file, CsvColumns.USUAL);
        CorpusChecks.requireLabels(corpus, NewsData.LABELS, "the built-in model");
        hashes.putAll(corpus.sha256ByFile());
        Set<String> copies = Set.copyOf(TrainedOn.leaked(ParagraphClassifier.builtIn(), corpus));
        List<Example> rows = corpus.without(copies).counted();
        if (rows.isEmpty()) {
            throw new BenchException(file + ": nothing to score (expected articles that the model was not trained on)");
        }
        return Example.byArticle(rows).values().stream()
                .limit(limit)
                .flatMap(List::stream)
                .toList();
    }

    private static SplicingPool poolOf(List<TopicArticle> sources) {
        List<Article> articles = sources.stream()
                .map(source -> ParagraphSplitter.split(source.id(), source.text()))
                .toList();
        int[] clusters = Clusters.of(articles, false);
        List<SplicingArticle> geopolitics = new ArrayList<>();
        List<SplicingArticle> others = new ArrayList<>();
        for (int i = 0; i < sources.size(); i++) {
            TopicArticle source = sources.get(i);
            if (source.label() == TopicLabel.GEOPOLITICS) {
                geopolitics.add(forSplicing(source, articles.get(i), clusters[i]));
            } else if (source.label() == TopicLabel.OTHER) {
                others.add(forSplicing(source, articles.get(i), clusters[i]));
            }
        }
        // A text of one line has lost its line breaks, so nothing can be inserted into its story.
        List<SplicingArticle> hosts = geopolitics.stream()
                .filter(host -> host.paragraphs().size() > 1)
                .limit(MAX_HOSTS)
                .toList();
        List<String> titles = others.stream()
                .map(SplicingArticle::title)
                .filter(title -> !title.isEmpty())
                .toList();
        return new SplicingPool(hosts, geopolitics, others, titles);
    }

    private static SplicingArticle forSplicing(TopicArticle source, Article article, int cluster) {
        List<String> lines = article.paragraphs().stream().map(article::text).toList();
        List<Integer> proseWords = lines.stream()
                .map(line -> Prose.ends(line) ? Prose.words(line) : 0)
                .toList();
        String title = ParagraphSplitter.trim(source.title().replaceAll("(?U)\\s+", " "));
        return new SplicingArticle(source.id(), source.site(), cluster, title, lines, proseWords);
    }

    /** Returns the labelled lines of all sets. */
    List<Example> rows() {
        return sets.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the lines that a generator inserts into the articles of the pool. */
    List<Example> inserted(TestSplices generator, long seed) {
        return generator.make(pool, seed).stream().filter(Example::isCounted).toList();
    }

    /** Classifies each set. A prediction is labelled spam if the line is dropped. */
    Map<String, List<Prediction>> predict(ParagraphClassifier classifier) {
        Map<String, List<Prediction>> predictions = new LinkedHashMap<>();
        sets.forEach((name, rows) -> predictions.put(name, Predictions.decisions(classifier, NewsData.LABELS, rows)));
        return predictions;
    }

    String describe() {
        long sites = rows().stream().map(Example::site).distinct().count();
        return rows().size() + " model-labelled lines from " + sites + " sites, and "
                + pool.hosts().size() + " articles with inserted text";
    }
}
