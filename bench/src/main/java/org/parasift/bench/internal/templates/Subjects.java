package org.parasift.bench.internal.templates;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/** Compares the articles of one site by their words. Owned by one thread. */
final class Subjects {
    /** A word in a greater fraction of the site's articles says little about a subject. */
    private static final double COMMON = 0.25;

    private final List<SiteArticle> site;
    private final Map<String, Set<String>> wordsOfText = new HashMap<>();
    private final Map<String, Integer> articlesWithWord;

    Subjects(List<SiteArticle> site) {
        this.site = site;
        this.articlesWithWord = countWords(site);
    }

    /** Returns the articles of the site that share the most uncommon words with one of them, relative to their length. */
    List<SiteArticle> nearest(SiteArticle origin, int size) {
        Set<String> subject = new HashSet<>(wordsOf(origin));
        subject.removeIf(word -> fractionOfSite(word) > COMMON);
        IdentityHashMap<SiteArticle, Double> similarity = new IdentityHashMap<>();
        site.forEach(one -> similarity.put(
                one, shared(one, subject) / Math.sqrt(1 + wordsOf(one).size())));
        return site.stream()
                .sorted(Comparator.comparingDouble(one -> -similarity.getOrDefault(one, 0.0)))
                .limit(size)
                .toList();
    }

    /** Returns the words whose fraction of a corpus most exceeds their fraction of the site. */
    List<String> typicalWords(List<SiteArticle> corpus, int count) {
        Map<String, Integer> inCorpus = countWords(corpus);
        ToDoubleFunction<String> excess =
                word -> (double) inCorpus.getOrDefault(word, 0) / corpus.size() - fractionOfSite(word);
        return inCorpus.keySet().stream()
                .sorted(Comparator.comparingDouble(excess).reversed().thenComparing(Comparator.naturalOrder()))
                .limit(count)
                .toList();
    }

    /** Sorts articles by how many of the words they have. */
    List<SiteArticle> mostSimilarFirst(List<SiteArticle> articles, Set<String> words) {
        List<SiteArticle> sorted = new ArrayList<>(articles);
        sorted.sort(Comparator.comparingLong(article -> -shared(article, words)));
        return sorted;
    }

    /** Counts the words that an article has. */
    long shared(SiteArticle article, Set<String> words) {
        return words.stream().filter(wordsOf(article)::contains).count();
    }

    /** Returns the words of at least four characters. */
    static Set<String> words(String text) {
        Set<String> words = new HashSet<>(List.of(text.split("[\\s\\p{P}]+", -1)));
        words.removeIf(word -> word.length() < 4);
        return words;
    }

    private Set<String> wordsOf(SiteArticle article) {
        return wordsOfText.computeIfAbsent(article.article().text(), Subjects::words);
    }

    private double fractionOfSite(String word) {
        return (double) articlesWithWord.getOrDefault(word, 0) / site.size();
    }

    private Map<String, Integer> countWords(List<SiteArticle> articles) {
        Map<String, Integer> counts = new HashMap<>();
        articles.forEach(article -> wordsOf(article).forEach(word -> counts.merge(word, 1, Integer::sum)));
        return counts;
    }
}
