package org.parasift.train.internal.topic;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.text.ParagraphSplitter;

/** Finds the language that a news model's topic filter would assume for most of a user's examples. */
public final class MainLanguage {
    /** A model without subwords checks exactly the texts that the filter reads as English. Its weights do not matter. */
    private static final TopicModel ENGLISH_ONLY =
            TopicModel.of(0, new long[] {1}, new double[] {1}, IdfTable.of(new long[] {1}, new float[] {1}), 0, 0);

    private MainLanguage() {}

    /** Returns the most frequent language, or {@link LanguageDetector#UNKNOWN} if that of nearly all examples is unknown. */
    public static String of(List<TopicArticle> articles, Model news) {
        ParagraphClassifier classifier =
                ParagraphClassifier.of(NewsModel.of(news).withTopic(ENGLISH_ONLY));
        Map<String, Long> counts = articles.stream()
                .map(article -> language(classifier, article.title() + "\n" + article.text()))
                .collect(Collectors.groupingBy(language -> language, TreeMap::new, Collectors.counting()));
        counts.computeIfPresent(LanguageDetector.UNKNOWN, (language, count) -> count / 4);
        return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    /** A text that is too short to identify, such as a headline, is read as English unless it clearly is not. */
    private static String language(ParagraphClassifier classifier, String text) {
        String identified = classifier.identifyLanguage(text);
        if (!identified.equals(LanguageDetector.UNKNOWN)) {
            return identified;
        }
        Topic topic = classifier.topic(ParagraphSplitter.split("", text)).orElse(Topic.NOT_CHECKED);
        return topic.status() == Topic.Status.NOT_CHECKED ? LanguageDetector.UNKNOWN : LanguageDetector.ENGLISH;
    }
}
