package org.parasift.train.internal.threshold;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.Model;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.ConfusionCounts;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.ArticleLabels;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.finetune.WholeArticles;
import org.parasift.train.internal.threshold.ThresholdTrial.Output;
import org.parasift.train.internal.tuning.CleaningLabels;

/** Cleans articles that are labelled as a whole, and counts the relevant ones that are lost and the others that are kept. */
public final class TopicTrial {
    public static final String ON_TOPIC = "on-topic";
    public static final String OFF_TOPIC = ArticleLabels.OFF_TOPIC;

    /** Both labels, sorted. */
    public static final List<String> LABELS = List.of(OFF_TOPIC, ON_TOPIC);

    /** The thresholds that a table shows besides the model's own. */
    private static final List<Double> THRESHOLDS = List.of(0.01, 0.05, 0.1, 0.2, 0.3, 0.5, 0.7, 0.9);

    private final ThresholdTrial relevant;

    /** Prepares the trial of a cleaner, which must have this model, on {@link #articles}. */
    public TopicTrial(Model model, ArticleCleaner cleaner, TestRows articles) {
        List<ArticleInput> inputs = articles.rows().stream()
                .map(row -> articles.corpus().standalone() ? split(row) : row)
                .map(Example::input)
                .toList();
        this.relevant = new ThresholdTrial(
                ON_TOPIC,
                articles,
                articles.rows().stream()
                        .map(row -> row.label().equals(ON_TOPIC))
                        .toList(),
                NewsModel.topicOf(model).filter(_ -> model.judgesSubject()).stream()
                        .mapToDouble(TopicModel::threshold)
                        .findFirst(),
                false,
                clean(cleaner, inputs),
                threshold -> clean(cleaner.topicThreshold(threshold), inputs));
    }

    /**
     * Returns whether data has labels on whole articles for a model that cleans news. Rows that are all {@code on-topic} may be
     * paragraphs instead, unless most have several.
     */
    public static boolean appliesTo(Model model, Corpus data) {
        if (!CleaningLabels.applyTo(model) || !ArticleLabels.nameTopics(data)) {
            return false;
        }
        if (ArticleLabels.spelled(data).labels().contains(OFF_TOPIC)) {
            return !data.spelledLike(model.labels()).labels().stream().allMatch(model.labels()::contains);
        }
        return data.standalone() && WholeArticles.areMostOf(data.counted());
    }

    /**
     * Returns one row per article that none of the models was trained on. It is relevant if any of its rows is.
     *
     * @throws org.parasift.train.corpus.InputException if a label is neither {@code on-topic} nor {@code off-topic}
     */
    public static TestRows articles(Corpus data, List<Model> models) {
        Corpus corpus = ArticleLabels.spelled(data);
        CorpusChecks.requireLabels(corpus, LABELS, "whole articles");
        TestRows all = TestRows.of(corpus, models);
        List<Example> rows = Example.byArticle(all.rows()).values().stream()
                .map(article -> article.stream()
                        .filter(row -> row.label().equals(ON_TOPIC))
                        .findFirst()
                        .orElse(article.getFirst()))
                .toList();
        return new TestRows(corpus, rows, all.excluded(), all.isKnown());
    }

    private static Example split(Example text) {
        return WholeArticles.paragraphs(text).getFirst();
    }

    /** An article is kept if any of its text remains. One whose topic is not checked passes every threshold. */
    private static List<Output> clean(ArticleCleaner cleaner, List<ArticleInput> articles) {
        return articles.parallelStream()
                .map(cleaner::clean)
                .map(result -> new Output(
                        !result.text().isBlank(),
                        result.topic().orElse(Topic.NOT_CHECKED).probability().orElse(1)))
                .toList();
    }

    /** Returns the trial of {@code on-topic}, which the kept articles get. */
    public ThresholdTrial relevant() {
        return relevant;
    }

    /** Returns the trial of {@code off-topic}, which the removed articles get. */
    public ThresholdTrial others() {
        return new ThresholdTrial(
                OFF_TOPIC,
                relevant.test(),
                relevant.actual().stream().map(isRelevant -> !isRelevant).toList(),
                relevant.ownThreshold(),
                true,
                opposite(relevant.own()),
                threshold -> opposite(relevant.withThreshold().apply(threshold)));
    }

    private static List<Output> opposite(List<Output> outputs) {
        return outputs.stream()
                .map(output -> new Output(!output.isPredicted(), output.probability()))
                .toList();
    }

    /** Counts {@code on-topic} at several thresholds: the usual ones, the model's and any further ones. A model without a filter has none. */
    public SortedMap<Double, ConfusionCounts> byThreshold(List<Double> further) {
        SortedMap<Double, ConfusionCounts> counts = new TreeMap<>();
        relevant.ownThreshold().ifPresent(own -> {
            counts.put(own, relevant.current());
            Stream.concat(THRESHOLDS.stream(), further.stream())
                    .forEach(threshold -> counts.computeIfAbsent(threshold, relevant::at));
        });
        return counts;
    }

    /** Returns what cleaning does with each article, as a prediction of the {@link #LABELS}. */
    public List<Prediction> predictions() {
        return IntStream.range(0, relevant.own().size())
                .mapToObj(article -> {
                    Output output = relevant.own().get(article);
                    return new Prediction(
                            relevant.test().rows().get(article),
                            output.isPredicted() ? ON_TOPIC : OFF_TOPIC,
                            List.of(1 - output.probability(), output.probability()));
                })
                .toList();
    }
}
