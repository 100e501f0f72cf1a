package org.parasift.train.topic;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.parasift.classify.TopicModel;
import org.parasift.features.ArticleWords;
import org.parasift.features.FeatureVector;
import org.parasift.features.Idf;
import org.parasift.features.Page;
import org.parasift.text.MarkdownText;
import org.parasift.text.ParagraphSplitter;
import org.parasift.token.Tokenizer;
import org.parasift.train.fit.TooFewRowsException;
import org.parasift.train.fit.TwoClassRegression;

/**
 * Trains the topic model by logistic regression on {@link ArticleWords}. The same data and seed give the same model.
 *
 * <p>There is no intercept, so a text without evidence has probability 0.5 and is kept for review. The thresholds were
 * chosen on the development set, and the other constants by cross-validation with whole collections of sites held out.
 */
public final class TopicTraining {
    /** The probability of geopolitics below which an article is dropped. */
    private static final double THRESHOLD = 0.25;

    /** The probability of geopolitics below which an article is marked for review. */
    private static final double REVIEW = 0.6;

    private static final double COST = 6;

    /** Balances the classes approximately. */
    private static final double GEOPOLITICS_WEIGHT = 2;

    /** A borderline article is a row of each class with this weight, which pulls its probability towards 0.5. */
    private static final double BORDERLINE_WEIGHT = 0.1;

    /** Each article is also a row of its first words without the title, with this weight. */
    private static final double LEAD_WEIGHT = 0.15;

    private static final int LEAD_WORDS = 50;
    private static final int MIN_DOCUMENT_FREQUENCY = 3;

    /** The idf of a typical word, by which all are divided. */
    private static final double TYPICAL_IDF = 8;

    /** Scales the idf of country names, which otherwise make all news from an unseen country look like geopolitics. */
    private static final double COUNTRY_SCALE = 0.6;

    /** The fraction of a word's value that also counts for its group. */
    private static final float GROUP_SCALE = 0.4f;

    private static final Pattern WORD = Pattern.compile("\\S+");

    private final WordGroups groups = new WordGroups();
    private final Page page = new Page();
    private final ArticleWords words = new ArticleWords();

    private TopicTraining() {}

    /**
     * Trains a model.
     *
     * @param articles the training articles
     * @param seed the random seed
     * @return the model, with the default thresholds
     * @throws TooFewRowsException if there are no articles on geopolitics, or none on other topics
     */
    public static TopicModel fit(List<TopicArticle> articles, long seed) {
        for (TopicLabel label : List.of(TopicLabel.GEOPOLITICS, TopicLabel.OTHER)) {
            if (count(articles, label) == 0) {
                throw new TooFewRowsException("no article has the topic " + label.text() + " (expected at least one)");
            }
        }
        return new TopicTraining().train(articles, seed);
    }

    /**
     * Describes the training data for a model's manifest.
     *
     * @param data the training data
     * @return label counts and file hashes, under keys that start with {@code topic.}
     */
    public static SortedMap<String, String> manifest(TopicData data) {
        SortedMap<String, String> manifest = new TreeMap<>();
        for (TopicLabel label : TopicLabel.values()) {
            manifest.put("topic.articles." + label.text(), Long.toString(count(data.articles(), label)));
        }
        data.hashes().forEach((file, hash) -> manifest.put("topic.sha256." + file, hash));
        return manifest;
    }

    /**
     * Truncates a text to simulate a short article.
     *
     * @param text any text
     * @return its first 50 words, or all of it if it is shorter
     */
    public static String lead(String text) {
        Matcher word = WORD.matcher(text);
        for (int i = 0; i < LEAD_WORDS; i++) {
            if (!word.find()) {
                return text;
            }
        }
        return text.substring(0, word.end());
    }

    private static long count(List<TopicArticle> articles, TopicLabel label) {
        return articles.stream().filter(article -> article.label() == label).count();
    }

    private TopicModel train(List<TopicArticle> articles, long seed) {
        Idf idf = idf(articles);
        TwoClassRegression regression = new TwoClassRegression(idf.size() + groups.size());
        int[] groupOf = IntStream.range(0, idf.size())
                .map(i -> groups.groupOf(idf.key(i)))
                .toArray();
        for (TopicArticle article : articles) {
            FeatureVector whole = words.weigh(open(article.text()), article.title(), idf);
            add(regression, whole, idf, groupOf, article.label(), article.weight());
            FeatureVector lead = words.weigh(open(lead(article.text())), "", idf);
            add(regression, lead, idf, groupOf, article.label(), article.weight() * LEAD_WEIGHT);
        }
        double[] fitted = regression.fit(COST, seed);
        long[] keys = IntStream.range(0, idf.size()).mapToLong(idf::key).toArray();
        // Folding the group weights into the word weights keeps the groups out of the model file.
        double[] weights = IntStream.range(0, idf.size())
                .mapToDouble(i -> fitted[i] + (groupOf[i] < 0 ? 0 : GROUP_SCALE * fitted[idf.size() + groupOf[i]]))
                .toArray();
        return TopicModel.of(0, keys, weights, idf, THRESHOLD, REVIEW);
    }

    /** Computes the square root of the idf, for words that are frequent enough or belong to a group. */
    private Idf idf(List<TopicArticle> articles) {
        Map<Long, Integer> frequency = new HashMap<>();
        for (TopicArticle article : articles) {
            FeatureVector counts = words.count(open(article.text()), article.title());
            for (int i = 0; i < counts.size(); i++) {
                frequency.merge(counts.key(i), 1, Integer::sum);
            }
        }
        groups.keys().forEach(key -> frequency.merge(key, MIN_DOCUMENT_FREQUENCY, Math::max));
        frequency.values().removeIf(documents -> documents < MIN_DOCUMENT_FREQUENCY);
        long[] keys = frequency.keySet().stream().mapToLong(Long::longValue).toArray();
        float[] weights = new float[keys.length];
        for (int i = 0; i < keys.length; i++) {
            double idf = StrictMath.log1p((double) articles.size() / frequency.getOrDefault(keys[i], 1));
            weights[i] = (float) (Math.sqrt(idf / TYPICAL_IDF) * (groups.isCountry(keys[i]) ? COUNTRY_SCALE : 1));
        }
        return Idf.of(keys, weights);
    }

    private Page open(String text) {
        page.open(MarkdownText.plain(ParagraphSplitter.split("", text)), Tokenizer.standard());
        return page;
    }

    /** Adds a row with one column per word, followed by one per group. */
    private void add(
            TwoClassRegression regression,
            FeatureVector vector,
            Idf idf,
            int[] groupOf,
            TopicLabel label,
            double weight) {
        vector.find(idf.table());
        int[] columns = new int[vector.size() + groups.size()];
        float[] values = new float[columns.length];
        Arrays.setAll(columns, i -> i < vector.size() ? vector.row(i) - 1 : idf.size() + i - vector.size());
        for (int i = 0; i < vector.size(); i++) {
            values[i] = vector.value(i);
            if (groupOf[columns[i]] >= 0) {
                values[vector.size() + groupOf[columns[i]]] += GROUP_SCALE * values[i];
            }
        }
        switch (label) {
            case GEOPOLITICS -> regression.add(columns, values, true, weight * GEOPOLITICS_WEIGHT);
            case OTHER -> regression.add(columns, values, false, weight);
            case BORDERLINE -> {
                regression.add(columns, values, true, weight * BORDERLINE_WEIGHT);
                regression.add(columns, values, false, weight * BORDERLINE_WEIGHT);
            }
        }
    }
}
