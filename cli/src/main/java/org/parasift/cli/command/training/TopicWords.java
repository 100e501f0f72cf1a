package org.parasift.cli.command.training;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.parasift.classify.Model;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;

/** Ranks words by their effect on the topic filter's scores of labelled articles. */
final class TopicWords {
    private static final String PREFIX = "word:";

    /** Larger data is sampled, because a few words are all that is shown. */
    private static final int ARTICLES = 100;

    private final Map<String, Double> effects = new TreeMap<>();

    TopicWords(Model model, Corpus corpus) {
        ArticleClassifier classifier = ArticleClassifier.of(model);
        List<List<Example>> articles =
                List.copyOf(Example.byArticle(corpus.counted()).values());
        for (int i = 0; i < articles.size(); i += Math.ceilDiv(articles.size(), ARTICLES)) {
            for (Reason reason :
                    classifier.score(articles.get(i).getFirst().input()).topicReasons()) {
                word(reason).ifPresent(word -> effects.merge(word, reason.contribution(), Double::sum));
            }
        }
    }

    /** Returns the word behind a reason for a topic, if it is one. */
    static Optional<String> word(Reason reason) {
        return Optional.of(reason.feature())
                .filter(name -> name.startsWith(PREFIX))
                .map(name -> name.substring(PREFIX.length()));
    }

    /** Returns the words that count for the topic, or against it, strongest first. */
    List<String> strongest(boolean forTopic) {
        int sign = forTopic ? 1 : -1;
        return effects.entrySet().stream()
                .filter(effect -> sign * effect.getValue() > 0)
                .sorted(Comparator.comparingDouble(effect -> -sign * effect.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
