package org.parasift.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Outcome;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.io.internal.numerals.NumberFormats;

/** Counts the articles that the topic filter did not check, by cause. Not thread-safe. */
final class UncheckedTopics {
    private static final int MAX_LISTED_LANGUAGES = 8;

    private final Map<String, Long> byLanguage = new TreeMap<>();
    private long garbled;

    void count(CleanedArticle article) {
        if (article.topic()
                .filter(topic -> topic.status() == Topic.Status.NOT_CHECKED)
                .isEmpty()) {
            return;
        }
        if (article.outcome() == Outcome.WRONG_CHARSET) {
            garbled++;
        } else {
            byLanguage.merge(article.language(), 1L, Long::sum);
        }
    }

    long total() {
        return garbled + sum(byLanguage);
    }

    /** Returns the total and its causes. */
    String describe(TopicModel filter) {
        Map<String, Long> unsupported = new TreeMap<>(byLanguage);
        unsupported.remove(LanguageDetector.UNKNOWN);
        // An article in a supported language is skipped only if its story is too short or unclear.
        filter.languages().forEach(unsupported::remove);
        long unidentified = sum(byLanguage) - sum(unsupported);

        List<String> causes = new ArrayList<>();
        if (!unsupported.isEmpty()) {
            causes.add(NumberFormats.grouped(sum(unsupported)) + " in a language that the filter does not support ("
                    + mostFrequent(unsupported) + ")");
        }
        if (unidentified > 0) {
            causes.add(NumberFormats.grouped(unidentified) + " too short or in an unidentified language");
        }
        if (garbled > 0) {
            causes.add(NumberFormats.grouped(garbled) + " decoded with the wrong charset");
        }
        return NumberFormats.count(total(), "article") + " not checked for the topic: " + String.join("; ", causes);
    }

    private static String mostFrequent(Map<String, Long> counts) {
        String listed = counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MAX_LISTED_LANGUAGES)
                .map(entry -> entry.getKey() + " " + NumberFormats.grouped(entry.getValue()))
                .collect(Collectors.joining(", "));
        int more = counts.size() - MAX_LISTED_LANGUAGES;
        return more > 0 ? listed + " and " + NumberFormats.count(more, "more language") : listed;
    }

    private static long sum(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }
}
