package org.parasift.bench.quality;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.text.Article;
import org.parasift.train.adapt.LabellingOrder;
import org.parasift.train.adapt.LatestEffect;
import org.parasift.train.adapt.SiteAdapter;
import org.parasift.train.corpus.Clusters;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Scores;
import org.parasift.train.news.LabelFiles;
import org.parasift.train.news.NewsData;
import org.parasift.train.news.NewsDataReader;
import org.parasift.train.news.NewsSettings;
import org.parasift.train.news.NewsTrainer;

/**
 * How many articles drawn at random teach as much as those that {@link LabellingOrder} chooses. The labels of {@code
 * articles-dev.csv} play the person: a model that has seen nothing of its sites is adapted to some articles of two thirds of them,
 * and scored on the last third.
 *
 * @param splits how often the articles are divided anew
 * @param draws how often as many are drawn at random, in each split
 */
public record LabellingRun(Path folder, int splits, int draws) {
    /** Each twice the one before it: a row shows what twice as many at random are worth. */
    private static final List<Integer> SIZES = List.of(5, 10, 20, 40, 80);

    /** Articles that are labelled between two looks at the adapted model. */
    private static final int STEP = 5;

    private static final String METHOD = "By default, this benchmark trains and adapts a tree model."
            + " `bench learning-curve` measures the built-in network.";

    private static final int TEST_SHARE = 3;
    private static final long SEED = 1;

    /** Makes a model that has seen no label of these sites, and no text of these articles. */
    public Model unseen(LabelFiles labels) throws IOException {
        NewsData all = NewsDataReader.read(folder, labels);
        Corpus articles = articles();
        Set<String> sites = articles.examples().stream().map(Example::site).collect(Collectors.toSet());
        Set<Integer> clusters = articles.articles().stream()
                .map(article -> all.clusterOf(article.id()))
                .collect(Collectors.toSet());
        NewsData others = all.withoutSites(sites).withoutClusters(clusters);
        NewsData data = all.with(
                others.labelled(), others.pages(), all.withoutClusters(clusters).raw(), all.headlines());
        return NewsTrainer.fit(data, NewsSettings.USUAL.anySubject(), SEED);
    }

    private Corpus articles() throws IOException {
        return CorpusReader.readCsv(folder.resolve("articles-dev.csv"), CsvColumns.USUAL);
    }

    /** F1 of spam and average precision. */
    private record Figures(double f1, double averagePrecision) {
        static Figures of(Model model, List<Example> rows) {
            Scores scores = Scores.of(
                    model.labels(), Evaluation.predictions(ParagraphClassifier.of(model), model.labels(), rows), SEED);
            return new Figures(scores.label(NewsData.SPAM).f1(), scores.averagePrecision());
        }

        static <T> Figures mean(List<T> all, Function<T, Figures> figures) {
            return new Figures(
                    all.stream().map(figures).collect(Collectors.averagingDouble(Figures::f1)),
                    all.stream().map(figures).collect(Collectors.averagingDouble(Figures::averagePrecision)));
        }
    }

    /**
     * One division of the articles.
     *
     * @param none the model as it was
     * @param all adapted to every article that may be labelled
     * @param chosen adapted to 5, 10, 20 … chosen articles
     * @param random the same at random, the mean of all draws
     * @param stop after how many chosen articles more seemed of no use; -1 if never
     * @param stopped the model at that point; at the last size if there is none
     */
    private record Split(
            Figures none, Figures all, List<Figures> chosen, List<Figures> random, int stop, Figures stopped) {}

    /** Plays the person, with a model that has seen nothing of these sites. */
    public ScoreReport run(Model unseen, Consumer<String> progress) throws IOException {
        Corpus articles = articles();
        List<Integer> sizes = SIZES.stream()
                .filter(size -> 2 * size <= articles.articles().size())
                .toList();
        if (sizes.size() < 2) {
            throw articles.invalid(articles.articles().size() + " articles", 2 * SIZES.get(1) + " or more");
        }
        Model model = unseen.anySubject();
        List<Split> done = new ArrayList<>();
        for (int split = 1; split <= splits; split++) {
            done.add(split(model, articles, sizes, split));
            progress.accept("split " + split + " of " + splits);
        }
        String input = articles.articles().size() + " articles, " + splits + " random splits, " + draws
                + " random draws per split";
        List<Table> tables = List.of(curve(sizes, done), ends(done));
        return new ScoreReport("labelling", "What chosen articles teach", tables, articles.hashes(), input);
    }

    private Split split(Model model, Corpus all, List<Integer> sizes, int number) {
        int[] cluster = Clusters.of(all.articles(), false);
        List<Integer> clusters = new ArrayList<>(
                Arrays.stream(cluster).distinct().sorted().boxed().toList());
        Collections.shuffle(clusters, new Random(number));
        Set<Integer> tested = new HashSet<>(clusters.subList(0, clusters.size() / TEST_SHARE));
        List<Article> pool = new ArrayList<>();
        List<Article> test = new ArrayList<>();
        for (int a = 0; a < cluster.length; a++) {
            (tested.contains(cluster[a]) ? test : pool).add(all.articles().get(a));
        }
        List<Example> rows = only(all, test).counted();
        SiteAdapter adapter = new SiteAdapter(model, pool);
        List<Figures> random = new ArrayList<>();
        for (int size : sizes) {
            List<Figures> drawn = new ArrayList<>();
            for (int draw = 0; draw < draws; draw++) {
                List<Article> mixed = new ArrayList<>(pool);
                Collections.shuffle(mixed, new Random(1000L * number + draw));
                drawn.add(Figures.of(
                        adapter.adapted(only(all, mixed.subList(0, Math.min(size, mixed.size()))), SEED), rows));
            }
            random.add(Figures.mean(drawn, figures -> figures));
        }
        Set<Integer> labelled = new LinkedHashSet<>();
        List<Figures> chosen = new ArrayList<>();
        Model now = model;
        Figures none = Figures.of(model, rows);
        Figures stopped = none;
        int stop = -1;
        while (chosen.size() < sizes.size()) {
            LabellingOrder.of(ParagraphClassifier.of(now), pool, labelled).stream()
                    .limit(STEP)
                    .forEach(labelled::add);
            List<Article> known = labelled.stream().map(pool::get).toList();
            Corpus taught = inOrder(only(all, known), known);
            now = adapter.adapted(taught, SEED);
            Figures figures = Figures.of(now, rows);
            if (labelled.size() >= Math.min(sizes.get(chosen.size()), pool.size())) {
                chosen.add(figures);
            }
            if (stop < 0) {
                stopped = figures;
                boolean settled = LatestEffect.of(adapter, ParagraphClassifier.of(now), pool, taught, SEED)
                        .isSettled();
                stop = settled ? labelled.size() : stop;
            }
        }
        return new Split(none, Figures.of(adapter.adapted(only(all, pool), SEED), rows), chosen, random, stop, stopped);
    }

    private static Corpus only(Corpus all, List<Article> articles) {
        Set<String> others = all.articles().stream().map(Article::id).collect(Collectors.toCollection(HashSet::new));
        articles.forEach(article -> others.remove(article.id()));
        return all.without(others);
    }

    private static Corpus inOrder(Corpus corpus, List<Article> articles) {
        return new Corpus(
                corpus.name(), corpus.file(), false, articles, corpus.examples(), corpus.hashes(), corpus.replaced());
    }

    private static Table curve(List<Integer> sizes, List<Split> splits) {
        List<List<Object>> rows = new ArrayList<>();
        for (int size = 0; size < sizes.size(); size++) {
            int at = size;
            boolean last = size == sizes.size() - 1;
            Figures chosen = Figures.mean(splits, split -> split.chosen.get(at));
            Figures random = Figures.mean(splits, split -> split.random.get(at));
            Figures twice = last ? random : Figures.mean(splits, split -> split.random.get(at + 1));
            long won = splits.stream()
                    .filter(split ->
                            !last && split.chosen.get(at).averagePrecision >= split.random.get(at + 1).averagePrecision)
                    .count();
            rows.add(List.of(
                    sizes.get(size),
                    chosen.f1,
                    random.f1,
                    last ? "" : twice.f1,
                    chosen.averagePrecision,
                    random.averagePrecision,
                    last ? "" : twice.averagePrecision,
                    last ? "" : won + " of " + splits.size()));
        }
        String head = "labelled articles | F1, chosen | F1, random | F1, twice as many random | precision, chosen"
                + " | precision, random | precision, twice as many random | goal reached";
        return new Table("Chosen or at random", METHOD, head, rows);
    }

    private static Table ends(List<Split> splits) {
        List<List<Object>> rows = new ArrayList<>();
        for (int s = 0; s < splits.size(); s++) {
            Split split = splits.get(s);
            String stop = split.stop < 0 ? "never" : Integer.toString(split.stop);
            rows.add(List.of(s + 1, split.none.f1, stop, split.stopped.f1, split.all.f1));
        }
        String head = "division | F1 before | stop after | F1 there | F1 with all articles labelled";
        return new Table("When to stop", "", head, rows);
    }
}
