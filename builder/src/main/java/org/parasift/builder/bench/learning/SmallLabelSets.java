package org.parasift.builder.bench.learning;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.adapt.LabellingOrder;
import org.parasift.train.internal.finetune.FineTuner;

/** Fine-tunes a model on a few articles, and scores it on the other articles of their sites and on those of other sites. */
public final class SmallLabelSets {
    private static final String HEAD = "Labels | Scored on | Spam F1 before | Spam F1 after | Worst change"
            + " | On-topic recall before | On-topic recall after | Worst recall | Worst recall change";

    private static final int PER_SITE = 2;

    private final Model base;
    private final FineTuner tuner;
    private final List<List<Example>> articles;
    private final List<Prediction> before;
    private final int draws;
    private final List<List<Object>> rows = new ArrayList<>();

    /** The decisions of both models on the same paragraphs. */
    private record Change(Decisions before, Decisions after) {}

    /** The result of one label set. It is empty where no article is left to score. */
    private record Draw(Optional<Change> labelledSites, Optional<Change> otherSites) {}

    /** Prepares the experiment on labelled articles that the model was not trained on. */
    public SmallLabelSets(Model base, List<Example> labelled, int draws) {
        this.base = base;
        this.tuner = new FineTuner(base, 1);
        this.articles = List.copyOf(Example.byArticle(labelled).values());
        this.before = predict(base, articles);
        this.draws = draws;
    }

    /** Adds rows for each number of articles that half of the sites can supply, in random order and in that of the page. */
    public SmallLabelSets withSizes(List<Integer> sizes) {
        Map<String, List<List<List<Example>>>> orders = new LinkedHashMap<>();
        List<List<List<Example>>> pools =
                IntStream.range(0, draws).mapToObj(this::pool).toList();
        orders.put("at random", pools);
        orders.put("in page order", pools.stream().map(this::inPageOrder).toList());
        for (int size : sizes) {
            if (pools.stream().allMatch(pool -> pool.size() >= size)) {
                orders.forEach((name, own) ->
                        add(size + " " + name, own.stream().map(pool -> pool.subList(0, size))));
            }
        }
        return this;
    }

    /** Adds a row for two articles of every site that has more. */
    public SmallLabelSets withTwoPerSite() {
        add(
                PER_SITE + " per site",
                IntStream.range(0, draws)
                        .mapToObj(seed -> bySite(shuffled(articles, seed)).stream()
                                .filter(site -> site.size() > PER_SITE)
                                .flatMap(site -> site.stream().limit(PER_SITE))
                                .toList()));
        return this;
    }

    /** Adds rows for the first articles of a fixed label file. */
    public SmallLabelSets withFile(String name, List<Example> labels, List<Integer> sizes) {
        List<List<Example>> own = List.copyOf(Example.byArticle(labels).values());
        sizes.stream()
                .filter(size -> size <= own.size())
                .forEach(size -> add(size + " of " + name, Stream.of(own.subList(0, size))));
        return this;
    }

    /** Returns the rows so far. */
    public Table table(String title, String source) {
        String text = articles.size() + " articles of " + bySite(articles).size() + " sites, from " + source
                + ". Figures are the mean and the worst of " + draws + " draws, with the topic filter off.";
        return new Table(title, text, HEAD, rows);
    }

    /** Returns the articles of half of the sites, in random order. */
    private List<List<Example>> pool(int seed) {
        List<List<List<Example>>> sites = shuffled(bySite(articles), seed);
        return shuffled(
                sites.subList(0, (sites.size() + 1) / 2).stream()
                        .flatMap(List::stream)
                        .toList(),
                seed);
    }

    private List<List<Example>> inPageOrder(List<List<Example>> pool) {
        return LabellingOrder.of(
                        ParagraphClassifier.of(base),
                        pool.stream()
                                .map(article -> article.getFirst().article())
                                .toList(),
                        Set.of())
                .stream()
                .map(pool::get)
                .toList();
    }

    private void add(String name, Stream<List<List<Example>>> labelSets) {
        List<Draw> results = labelSets.toList().parallelStream().map(this::draw).toList();
        addRow(name, "labelled sites", results.stream().flatMap(draw -> draw.labelledSites.stream()));
        addRow(name, "other sites", results.stream().flatMap(draw -> draw.otherSites.stream()));
    }

    private Draw draw(List<List<Example>> labels) {
        List<Example> train = labels.stream().flatMap(List::stream).toList();
        Set<String> sites = train.stream().map(Example::site).collect(Collectors.toSet());
        Set<String> ids = train.stream().map(row -> row.article().id()).collect(Collectors.toSet());
        Model tuned = tuner.fit(train);
        List<Prediction> after = predict(tuned, articles);
        Predicate<Example> isNew = row -> !ids.contains(row.article().id());
        return new Draw(
                change(tuned, after, isNew.and(row -> sites.contains(row.site()))),
                change(tuned, after, row -> !sites.contains(row.site())));
    }

    private Optional<Change> change(Model tuned, List<Prediction> after, Predicate<Example> scored) {
        return decisions(base, before, scored)
                .flatMap(old -> decisions(tuned, after, scored).map(own -> new Change(old, own)));
    }

    private static Optional<Decisions> decisions(Model model, List<Prediction> all, Predicate<Example> scored) {
        List<Prediction> own =
                all.stream().filter(row -> scored.test(row.example())).toList();
        return own.isEmpty() ? Optional.empty() : Decisions.of(model.labels(), own, model.policy());
    }

    private static List<Prediction> predict(Model model, List<List<Example>> articles) {
        return Prediction.of(
                ParagraphClassifier.of(model.anySubject()),
                model.labels(),
                articles.stream().flatMap(List::stream).toList());
    }

    private void addRow(String name, String scoredOn, Stream<Change> results) {
        List<Change> changes = results.toList();
        if (!changes.isEmpty()) {
            rows.add(List.of(
                    name,
                    scoredOn,
                    TableValue.formatted("%.3f", mean(changes, change -> change.before.f1())),
                    TableValue.formatted("%.3f", mean(changes, change -> change.after.f1())),
                    TableValue.formatted("%+.3f", worst(changes, change -> change.after.f1() - change.before.f1())),
                    TableValue.formatted("%.4f", mean(changes, change -> change.before.kept())),
                    TableValue.formatted("%.4f", mean(changes, change -> change.after.kept())),
                    TableValue.formatted("%.4f", worst(changes, change -> change.after.kept())),
                    TableValue.formatted(
                            "%+.4f", worst(changes, change -> change.after.kept() - change.before.kept()))));
        }
    }

    private static double mean(List<Change> changes, ToDoubleFunction<Change> value) {
        return changes.stream().mapToDouble(value).average().orElseThrow();
    }

    private static double worst(List<Change> changes, ToDoubleFunction<Change> value) {
        return changes.stream().mapToDouble(value).min().orElseThrow();
    }

    private static List<List<List<Example>>> bySite(List<List<Example>> articles) {
        return List.copyOf(articles.stream()
                .collect(Collectors.groupingBy(article -> article.getFirst().site(), TreeMap::new, Collectors.toList()))
                .values());
    }

    private static <T> List<T> shuffled(List<T> items, int seed) {
        List<T> copy = new ArrayList<>(items);
        Collections.shuffle(copy, new Random(seed));
        return copy;
    }
}
