package org.parasift.train.internal.topic;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.internal.fit.TooFewRowsException;
import org.parasift.train.internal.settings.Settings;

/**
 * Trains a {@link TopicModel}: one logistic regression on words and one on pretrained vectors. The same data and seed give the
 * same model. Neither has an intercept, so a text without evidence has probability 0.5 and is kept for review.
 */
public final class TopicTraining {
    /** The word model finds no words in these languages. */
    private static final Set<String> UNSPACED = Set.of("ja", "zh");

    private TopicTraining() {}

    /**
     * Trains a model with default thresholds that should be replaced by cross-validated ones. {@link
     * TopicLabel#GEOPOLITICS} marks on-topic articles. The model checks their main language, if that is known. With the current
     * built-in table, it also checks the languages to which it is measured to transfer. It does not need the table at
     * prediction time.
     */
    public static TopicModel fit(
            String name, List<TopicArticle> articles, String language, VectorTable table, long seed) {
        Settings settings = Settings.defaults().with("seed", seed);
        List<TopicArticle> balanced = balancedDown(articles);
        RowWeights subwords =
                SubwordTraining.forSmallData(table, settings).fit(balanced).weights();
        Map<String, Double> margins = LanguageTransfer.margins(subwords, language, settings);
        boolean known = !language.equals(LanguageDetector.UNKNOWN);
        if (known) {
            margins.put(language, 0.0);
        }
        return new WordTraining(new WordGroups(""), 2, settings)
                .fitPrivate(balanced)
                .withSubwords(subwords.quantized(), known && !UNSPACED.contains(language) ? language : "", margins)
                .withThresholds(settings.number("topic.drop-threshold"), settings.number("topic.review-threshold"))
                .named(name);
    }

    /** Throws {@link TooFewRowsException} unless there are on-topic and off-topic articles. */
    public static void requireBothClasses(List<TopicArticle> articles) {
        for (TopicLabel label : List.of(TopicLabel.GEOPOLITICS, TopicLabel.OTHER)) {
            if (count(articles, label) == 0) {
                throw new TooFewRowsException("no article has the topic " + label.text() + " (expected at least one)");
            }
        }
    }

    /** Gives the on-topic articles the same total weight as the off-topic ones. */
    public static List<TopicArticle> balanced(List<TopicArticle> articles) {
        double on = weight(articles, TopicLabel.GEOPOLITICS);
        double off = weight(articles, TopicLabel.OTHER);
        return weighted(articles, on > 0 && off > 0 ? off / on : 1);
    }

    /**
     * Gives both classes the total weight of the smaller one. Scaling a few on-topic articles up instead would weaken the
     * regularization: the model memorizes them, and new ones score like off-topic articles.
     */
    private static List<TopicArticle> balancedDown(List<TopicArticle> articles) {
        double on = weight(articles, TopicLabel.GEOPOLITICS);
        double off = weight(articles, TopicLabel.OTHER);
        double scale = on > 0 && on < off ? on / off : 1;
        return balanced(articles).stream().map(article -> article.scaled(scale)).toList();
    }

    /** Multiplies the weights of the on-topic articles. */
    public static List<TopicArticle> weighted(List<TopicArticle> articles, double onTopic) {
        return articles.stream()
                .map(article -> article.label() == TopicLabel.GEOPOLITICS ? article.scaled(onTopic) : article)
                .toList();
    }

    private static double weight(List<TopicArticle> articles, TopicLabel label) {
        return articles.stream()
                .filter(article -> article.label() == label)
                .mapToDouble(TopicArticle::weight)
                .sum();
    }

    public static long count(List<TopicArticle> articles, TopicLabel label) {
        return articles.stream().filter(article -> article.label() == label).count();
    }
}
