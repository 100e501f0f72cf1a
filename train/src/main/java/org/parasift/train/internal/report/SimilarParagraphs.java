package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.parasift.text.Article;

/** Finds the paragraph whose words are most like those of another, in time that does not grow with the article. */
final class SimilarParagraphs {
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}]+");

    /** The most paragraphs that one is compared with. In a longer article, they are those that share its rarest words. */
    private static final int MAX_CANDIDATES = 200;

    private final List<Set<String>> words = new ArrayList<>();

    /** The indexes of the paragraphs, in ascending order, by each of their words and by the set of all of them. */
    private final Map<String, List<Integer>> byWord = new HashMap<>();

    private final Map<Set<String>, List<Integer>> byAllWords = new HashMap<>();

    SimilarParagraphs(Article article) {
        for (int i = 0; i < article.paragraphs().size(); i++) {
            Set<String> own =
                    new HashSet<>(List.of(BETWEEN_WORDS.split(article.text(i).toLowerCase(Locale.ROOT), -1)));
            words.add(own);
            byAllWords.computeIfAbsent(own, all -> new ArrayList<>()).add(i);
            for (String word : own) {
                byWord.computeIfAbsent(word, first -> new ArrayList<>()).add(i);
            }
        }
    }

    /** Returns the first of the most similar paragraphs between {@code from} and {@code to} (exclusive). */
    int mostSimilar(int paragraph, int from, int to) {
        Set<String> own = words.get(paragraph);
        List<Integer> equal = between(byAllWords.getOrDefault(own, List.of()), from, to);
        if (!equal.isEmpty()) {
            return equal.getFirst();
        }
        int best = from;
        double greatest = 0;
        for (int candidate : candidates(own, from, to)) {
            double similarity = jaccard(own, words.get(candidate));
            if (similarity > greatest) {
                greatest = similarity;
                best = candidate;
            }
        }
        return best;
    }

    private SortedSet<Integer> candidates(Set<String> own, int from, int to) {
        List<List<Integer>> rarestFirst = own.stream()
                .sorted()
                .map(word -> between(byWord.getOrDefault(word, List.of()), from, to))
                .sorted(Comparator.comparingInt(List::size))
                .toList();
        SortedSet<Integer> candidates = new TreeSet<>();
        for (List<Integer> paragraphs : rarestFirst) {
            for (int i = 0; i < paragraphs.size() && candidates.size() < MAX_CANDIDATES; i++) {
                candidates.add(paragraphs.get(i));
            }
        }
        return candidates;
    }

    private static List<Integer> between(List<Integer> sorted, int from, int to) {
        return sorted.subList(countBelow(sorted, from), countBelow(sorted, to));
    }

    private static int countBelow(List<Integer> sorted, int value) {
        int index = Collections.binarySearch(sorted, value);
        return index < 0 ? -index - 1 : index;
    }

    private static double jaccard(Set<String> own, Set<String> other) {
        int common = 0;
        for (String word : own) {
            common += other.contains(word) ? 1 : 0;
        }
        return (double) common / (own.size() + other.size() - common);
    }
}
