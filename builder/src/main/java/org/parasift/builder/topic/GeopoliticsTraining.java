package org.parasift.builder.topic;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.io.internal.stream.Resources;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.topic.LanguageTransfer;
import org.parasift.train.internal.topic.SubwordTraining;
import org.parasift.train.internal.topic.TopicArticle;
import org.parasift.train.internal.topic.TopicLabel;
import org.parasift.train.internal.topic.TopicRegression;
import org.parasift.train.internal.topic.TopicTraining;
import org.parasift.train.internal.topic.WordGroups;
import org.parasift.train.internal.topic.WordTraining;

/**
 * Trains the built-in {@link TopicModel}, for geopolitics, from the parts that {@link TopicTraining} uses for any topic.
 *
 * <p>The thresholds were chosen on the development sets. The margins of other languages come from {@link LanguageMargins}
 * if there are enough real articles in them, and otherwise from {@link LanguageTransfer}.
 */
public final class GeopoliticsTraining {
    private GeopoliticsTraining() {}

    /** Trains the model; throws {@code TooFewRowsException} unless both classes are present. */
    public static TopicModel fit(List<TopicArticle> articles, Settings settings) {
        TopicTraining.requireBothClasses(articles);
        List<TopicArticle> english =
                TopicTraining.weighted(inLanguage(articles, ""), settings.number("topic.geopolitics-weight"));
        List<TopicArticle> all = new ArrayList<>(english);
        // Each language is balanced separately; otherwise the language itself would count as evidence.
        for (String language : LanguageMargins.languages(settings)) {
            all.addAll(TopicTraining.balanced(inLanguage(articles, language)));
        }
        SubwordTraining.Fit subwords = subwordTraining(settings).fit(all);
        WordGroups groups = new WordGroups(Resources.text(GeopoliticsTraining.class, "word-groups.txt"));
        Map<String, Double> margins = margins(subwords, all, settings);
        return new WordTraining(groups, settings.integer("topic.words.min-articles"), settings)
                .fit(english)
                .withSubwords(subwords.weights().quantized(), LanguageDetector.ENGLISH, margins)
                .withThresholds(settings.number("topic.drop-threshold"), settings.number("topic.review-threshold"));
    }

    /** Returns manifest entries with label counts and file hashes, under keys that start with {@code topic.}. */
    public static SortedMap<String, String> manifest(TopicData data) {
        SortedMap<String, String> manifest = new TreeMap<>();
        for (TopicLabel label : TopicLabel.values()) {
            manifest.put("topic.articles." + label.text(), Long.toString(TopicTraining.count(data.articles(), label)));
        }
        data.hashes().forEach((file, hash) -> manifest.put("topic.sha256." + file, hash));
        return manifest;
    }

    /** Truncates a text to the first words that training uses to simulate a short article. */
    public static String lead(String text) {
        return TopicRegression.lead(text, BuiltInSettings.defaults());
    }

    /** Relies on the concepts, which are more precise than the vectors if there are enough articles to learn their weights. */
    private static SubwordTraining subwordTraining(Settings settings) {
        return new SubwordTraining(
                VectorTable.builtIn(),
                settings.floatNumber("topic.subwords.vector-scale"),
                settings.floatNumber("topic.subwords.own-scale"),
                settings.number("topic.subwords.cost"),
                settings);
    }

    private static Map<String, Double> margins(
            SubwordTraining.Fit subwords, List<TopicArticle> articles, Settings settings) {
        // Model-written briefs have no site.
        Predicate<TopicArticle> realForeign =
                article -> !article.language().isEmpty() && !article.site().isEmpty();
        long available =
                TopicTraining.count(articles.stream().filter(realForeign).toList(), TopicLabel.GEOPOLITICS);
        if (available < settings.integer("topic.margins.min-articles")) {
            return LanguageTransfer.margins(subwords.weights(), LanguageDetector.ENGLISH, settings);
        }
        List<LanguageMargins.Score> scores =
                subwords.regression().crossValidate(realForeign, settings.integer("topic.margins.folds")).stream()
                        .filter(prediction -> prediction.article().label() == TopicLabel.GEOPOLITICS)
                        .map(prediction ->
                                new LanguageMargins.Score(prediction.article().language(), prediction.logit()))
                        .toList();
        return LanguageMargins.select(scores, settings);
    }

    private static List<TopicArticle> inLanguage(List<TopicArticle> articles, String language) {
        return articles.stream()
                .filter(article -> article.language().equals(language))
                .toList();
    }
}
