package org.parasift.train.internal.topic;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.topic.ArticleWords;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.fit.CommonFeatures;
import org.parasift.train.internal.settings.Settings;

/** Fits the word model: logistic regression on {@link ArticleWords}, without an intercept. */
public final class WordTraining {
    private final WordGroups groups;
    private final int minDocumentFrequency;
    private final Settings settings;

    /** The fraction of a word's value that also counts for its group. */
    private final float groupScale;

    private final ArticleWords words = new ArticleWords();

    public WordTraining(WordGroups groups, int minDocumentFrequency, Settings settings) {
        this.groups = groups;
        this.minDocumentFrequency = minDocumentFrequency;
        this.settings = settings;
        this.groupScale = settings.floatNumber("topic.words.group-scale");
    }

    /** Returns a model with both thresholds at 0.5. */
    public TopicModel fit(List<TopicArticle> articles) {
        return fit(articles, key -> true);
    }

    /** Returns a model of private articles, which has only the words that a model {@linkplain CommonFeatures may store}. */
    TopicModel fitPrivate(List<TopicArticle> articles) {
        List<Example> texts = articles.stream()
                .map(article -> Example.ofText(
                        article.id(),
                        ParagraphSplitter.trim(article.text()),
                        article.label().text(),
                        ""))
                .toList();
        AnalyzedPage page = new AnalyzedPage();
        return fit(articles, CommonFeatures.in(texts, row -> keys(articles.get(row), page)));
    }

    private TopicModel fit(List<TopicArticle> articles, LongPredicate mayStore) {
        IdfTable idf = idf(articles, mayStore);
        if (idf.size() == 0) {
            return TopicModel.of(0, new long[0], new double[0], idf, 0.5, 0.5);
        }
        long[] keys = IntStream.range(0, idf.size()).mapToLong(idf::key).toArray();
        int[] groupOf = Arrays.stream(keys).mapToInt(groups::groupOf).toArray();
        int columns = idf.size() + groups.size();
        double cost = settings.number("topic.words.cost");
        double[] fitted = new TopicRegression(
                        articles,
                        columns,
                        (page, title) -> row(words.weigh(page, title, idf), idf, groupOf),
                        cost,
                        settings)
                .fit();
        // Folding the group weights into the word weights keeps the groups out of the model file.
        double[] weights = IntStream.range(0, idf.size())
                .mapToDouble(i -> fitted[i] + (groupOf[i] < 0 ? 0 : groupScale * fitted[idf.size() + groupOf[i]]))
                .toArray();
        return TopicModel.of(0, keys, weights, idf, 0.5, 0.5);
    }

    /** Computes the square root of the idf, for words that are frequent enough or belong to a group. */
    private IdfTable idf(List<TopicArticle> articles, LongPredicate mayStore) {
        AnalyzedPage page = new AnalyzedPage();
        Map<Long, Integer> frequency = new HashMap<>();
        for (TopicArticle article : articles) {
            keys(article, page).filter(mayStore).forEach(key -> frequency.merge(key, 1, Integer::sum));
        }

        groups.keys().forEach(key -> frequency.merge(key, minDocumentFrequency, Math::max));
        frequency.values().removeIf(documents -> documents < minDocumentFrequency);
        long[] keys = frequency.keySet().stream().mapToLong(Long::longValue).toArray();
        double typicalIdf = settings.number("topic.words.typical-idf");
        double countryScale = settings.number("topic.words.country-scale");
        float[] weights = new float[keys.length];
        for (int i = 0; i < keys.length; i++) {
            double idf = StrictMath.log1p((double) articles.size() / frequency.getOrDefault(keys[i], 1));
            weights[i] = (float) (Math.sqrt(idf / typicalIdf) * (groups.isCountry(keys[i]) ? countryScale : 1));
        }
        return IdfTable.of(keys, weights);
    }

    private LongStream keys(TopicArticle article, AnalyzedPage page) {
        FeatureBuffer counts = words.count(TopicRegression.open(article.text(), page), article.title());
        return IntStream.range(0, counts.size()).mapToLong(counts::key);
    }

    /** Returns a row with one column per word, followed by one per group. */
    private TopicRegression.Row row(FeatureBuffer vector, IdfTable idf, int[] groupOf) {
        vector.find(idf.table());
        int[] columns = new int[vector.size() + groups.size()];
        float[] values = new float[columns.length];
        Arrays.setAll(columns, i -> i < vector.size() ? vector.row(i) - 1 : idf.size() + i - vector.size());
        for (int i = 0; i < vector.size(); i++) {
            values[i] = vector.value(i);
            if (groupOf[columns[i]] >= 0) {
                values[vector.size() + groupOf[columns[i]]] += groupScale * values[i];
            }
        }
        return new TopicRegression.Row(columns, values);
    }
}
