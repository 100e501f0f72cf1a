package org.parasift.builder.generators;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.builder.examples.SyntheticParagraph;

/** Finds articles on the same topic, by the rare words of their headlines and leads. Immutable. */
final class RelatedStories {
    /** A word of more articles says little about their topic. */
    private static final int MAX_ARTICLES_PER_WORD = 300;

    private final List<Story> stories;
    private final Map<String, List<Integer>> byWord = new HashMap<>();

    RelatedStories(List<Story> stories) {
        this.stories = stories;
        for (int i = 0; i < stories.size(); i++) {
            Story story = stories.get(i);
            for (String key :
                    keys(story.language(), story.title() + " " + story.lines().get(0))) {
                byWord.computeIfAbsent(key, _ -> new ArrayList<>()).add(i);
            }
        }
        byWord.values().removeIf(articles -> articles.size() > MAX_ARTICLES_PER_WORD);
    }

    /** Returns up to {@code count} other articles in the language of a text, the most similar first. */
    List<Story> of(LabelledText text, int count) {
        String opening =
                text.story().stream().limit(2).map(SyntheticParagraph::text).collect(Collectors.joining(" "));
        Map<Integer, Double> scores = new TreeMap<>();
        for (String key : keys(text.language(), opening)) {
            List<Integer> articles = byWord.getOrDefault(key, List.of());
            articles.forEach(article -> scores.merge(article, 1 / Math.sqrt(articles.size()), Double::sum));
        }
        Set<String> seen =
                text.lines().stream().map(SyntheticParagraph::text).collect(Collectors.toCollection(HashSet::new));
        return scores.entrySet().stream()
                .sorted(Map.Entry.<Integer, Double>comparingByValue().reversed())
                .map(entry -> stories.get(entry.getKey()))
                .filter(story ->
                        seen.add(story.title()) && seen.add(story.lines().getFirst()))
                .limit(count)
                .toList();
    }

    private static List<String> keys(String language, String text) {
        return Words.of(text.toLowerCase(Locale.ROOT)).stream()
                .distinct()
                .map(word -> language + " " + word)
                .toList();
    }
}
