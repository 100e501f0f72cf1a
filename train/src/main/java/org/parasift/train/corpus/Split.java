package org.parasift.train.corpus;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.text.ArticleGroups;
import org.parasift.train.internal.text.Clusters;
import org.parasift.train.internal.text.Shingles;

/**
 * Cross-validation folds. An article and its near-duplicates always share a fold, so a model is never tested on text
 * that it was trained on. The same corpus and seed give the same folds.
 *
 * @param name the unit that is held out: {@code "article"}, {@code "site"} or {@code "text"}
 * @param parts the counted rows of each fold, in corpus order
 * @param groups the number of groups that were distributed over the folds
 */
public record Split(String name, List<List<Example>> parts, int groups) {
    /** With at most this many groups, each is its own fold. */
    private static final int LEAVE_ONE_OUT = 10;

    private static final int FOLDS = 5;

    /**
     * Copies the folds.
     *
     * @param name the unit that is held out
     * @param parts the rows of each fold
     * @param groups the number of groups
     */
    public Split {
        parts = parts.stream().map(List::copyOf).toList();
    }

    /**
     * Returns the default folds: {@link #byArticle} for articles and {@link #byText} for standalone texts.
     *
     * @param corpus the labelled data
     * @param seed the random seed
     * @return the folds
     */
    public static Split of(Corpus corpus, long seed) {
        return corpus.standalone() ? byText(corpus, FOLDS, seed) : byArticle(corpus, seed);
    }

    /**
     * Splits by near-duplicate cluster into up to ten folds of similar size.
     *
     * @param corpus the labelled data
     * @param seed the random seed
     * @return the folds
     */
    public static Split byArticle(Corpus corpus, long seed) {
        return grouped("article", corpus, Clusters.discountingReplies(corpus.articles(), false), seed);
    }

    /**
     * Splits like {@link #byArticle}, but ignores lines that appear in three or more articles, since a shared footer
     * would put a whole site in one fold. Articles that consist mostly of such lines are compared in full.
     *
     * @param corpus the labelled data
     * @param seed the random seed
     * @return the folds
     */
    public static Split withinSite(Corpus corpus, long seed) {
        return grouped("article", corpus, ArticleGroups.byStory(corpus.articles()), seed);
    }

    /**
     * Splits by site, to measure performance on unseen sites. Sites that share near-duplicate articles stay together,
     * and an article without a site counts as its own site.
     *
     * @param corpus the labelled data
     * @param seed the random seed
     * @return the folds
     */
    public static Split bySite(Corpus corpus, long seed) {
        int[] clusters = Clusters.discountingReplies(corpus.articles(), false);
        return grouped("site", corpus, ArticleGroups.bySite(corpus.articles(), corpus.sites(), clusters), seed);
    }

    /**
     * Splits standalone texts into stratified folds, keeping near-duplicates together.
     *
     * @param corpus the labelled data
     * @param folds the number of folds; there are fewer if there are fewer texts
     * @param seed the random seed
     * @return the folds
     */
    public static Split byText(Corpus corpus, int folds, long seed) {
        Map<Integer, List<Example>> groups = groups(corpus, Clusters.of(corpus.articles(), true));
        // Stratify by the label of each group's first row.
        Map<String, List<List<Example>>> byLabel = shuffled(groups, seed).stream()
                .collect(Collectors.groupingBy(group -> group.get(0).label(), TreeMap::new, Collectors.toList()));
        return new Split("text", deal(corpus, byLabel.values(), Math.min(folds, groups.size())), groups.size());
    }

    /** {@return the number of folds} */
    public int folds() {
        return parts.size();
    }

    /**
     * Returns the test rows of a fold.
     *
     * @param fold the index of the fold, from 0
     * @return its own rows
     */
    public List<Example> test(int fold) {
        return parts.get(fold);
    }

    /**
     * Returns the training rows of a fold.
     *
     * @param fold the index of the fold, from 0
     * @return the rows of all other folds
     */
    public List<Example> train(int fold) {
        return IntStream.range(0, parts.size())
                .filter(part -> part != fold)
                .mapToObj(parts::get)
                .flatMap(List::stream)
                .collect(Collectors.toList());
    }

    /** Returns a summary, such as {@code 3 folds by article; rows per fold: 40, 38, 41}. */
    @Override
    public String toString() {
        String sizes = parts.stream().map(part -> Integer.toString(part.size())).collect(Collectors.joining(", "));
        return NumberFormats.count(folds(), "fold") + " by " + name + "; rows per fold: " + sizes;
    }

    private static Split grouped(String name, Corpus corpus, int[] groupOf, long seed) {
        Map<Integer, List<Example>> groups = groups(corpus, groupOf);
        List<List<Example>> order = new ArrayList<>(groups.values());
        if (groups.size() > LEAVE_ONE_OUT) {
            // Assigning the largest groups first balances the folds. Ties keep their seeded order.
            order = shuffled(groups, seed);
            order.sort(Comparator.comparingInt((List<Example> group) -> -group.size()));
        }
        return new Split(name, deal(corpus, List.of(order), Math.min(groups.size(), LEAVE_ONE_OUT)), groups.size());
    }

    /**
     * Assigns each group to the fold with the fewest rows of its stratum, breaking ties by total rows.
     *
     * @return the counted rows of each fold, in corpus order; no fold is empty
     */
    private static List<List<Example>> deal(Corpus corpus, Collection<List<List<Example>>> strata, int count) {
        Map<String, Integer> partOf = new HashMap<>();
        int[] total = new int[count];
        for (List<List<Example>> stratum : strata) {
            int[] filled = new int[count];
            for (List<Example> group : stratum) {
                int smallest = 0;
                for (int p = 1; p < count; p++) {
                    if (filled[p] < filled[smallest] || (filled[p] == filled[smallest] && total[p] < total[smallest])) {
                        smallest = p;
                    }
                }
                filled[smallest] += group.size();
                total[smallest] += group.size();
                for (Example example : group) {
                    partOf.put(example.article().id(), smallest);
                }
            }
        }
        Map<Integer, List<Example>> parts = corpus.counted().stream()
                .collect(Collectors.groupingBy(
                        row -> Objects.requireNonNull(partOf.get(row.article().id())),
                        TreeMap::new,
                        Collectors.toList()));
        return List.copyOf(parts.values());
    }

    /** Returns the counted rows of each group, in corpus order. */
    private static Map<Integer, List<Example>> groups(Corpus corpus, int[] groupOf) {
        Map<String, Integer> groupOfId = Clusters.byId(corpus.articles(), groupOf);
        Map<Integer, List<Example>> groups = new LinkedHashMap<>();
        for (Example example : corpus.counted()) {
            Integer group = groupOfId.get(example.article().id());
            if (group == null) {
                throw new IllegalArgumentException(
                        "article " + example.article().id() + " is not in the corpus");
            }
            groups.computeIfAbsent(group, first -> new ArrayList<>()).add(example);
        }
        return groups;
    }

    private static List<List<Example>> shuffled(Map<Integer, List<Example>> groups, long seed) {
        List<List<Example>> order = List.copyOf(groups.values());
        return IntStream.range(0, order.size())
                .boxed()
                .sorted(Comparator.comparingLong(i -> Shingles.mix(seed * 0x9E3779B97F4A7C15L + i + 1)))
                .map(order::get)
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
