package org.parasift.train.corpus;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.text.ArticleGroups;
import org.parasift.train.internal.text.Clusters;
import org.parasift.train.internal.text.HashSort;
import org.parasift.train.internal.text.Shingles;

/**
 * Cross-validation folds. An article and its near-duplicates always share a fold, so a model is never tested on text
 * that it was trained on. So do the texts of a {@linkplain Corpus#groups() group}. The same corpus and seed give the same folds.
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
        return grouped("site", corpus, ArticleGroups.byName(corpus.articles(), corpus.sites(), clusters), seed);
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
        List<Group> groups = groups(corpus, Clusters.of(corpus.articles(), true));
        // Stratify by the label of each group's first row.
        Map<String, List<Group>> byLabel =
                new TreeMap<>(shuffled(groups, seed).stream().collect(Collectors.groupingBy(group -> group.label)));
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

    /** Counted rows that share a fold. */
    private static final class Group {
        /** The label of the first row. */
        final String label;

        /** The positions of the rows in {@link Corpus#counted()}. */
        final List<Integer> rows = new ArrayList<>(1);

        Group(String label) {
            this.label = label;
        }
    }

    private static Split grouped(String name, Corpus corpus, int[] groupOf, long seed) {
        List<Group> groups = groups(corpus, groupOf);
        if (groups.size() > LEAVE_ONE_OUT) {
            // Assigning the largest groups first balances the folds. Ties keep their seeded order.
            groups = shuffled(groups, seed);
            groups.sort(Comparator.comparingInt(group -> -group.rows.size()));
        }
        return new Split(name, deal(corpus, List.of(groups), Math.min(groups.size(), LEAVE_ONE_OUT)), groups.size());
    }

    /** Returns the groups that have counted rows, in corpus order. */
    private static List<Group> groups(Corpus corpus, int[] groupOf) {
        Map<String, Integer> groupOfId =
                Clusters.byId(corpus.articles(), ArticleGroups.byName(corpus.articles(), corpus.groups(), groupOf));
        Group[] byNumber = new Group[groupOf.length];
        List<Group> groups = new ArrayList<>();
        List<Example> rows = corpus.counted();
        for (int r = 0; r < rows.size(); r++) {
            Example row = rows.get(r);
            Integer number = groupOfId.get(row.article().id());
            if (number == null) {
                throw new IllegalArgumentException("article " + row.article().id() + " is not in the corpus");
            }
            if (byNumber[number] == null) {
                byNumber[number] = new Group(row.label());
                groups.add(byNumber[number]);
            }
            byNumber[number].rows.add(r);
        }
        return groups;
    }

    /** Orders the groups by a hash of the seed and their position. No two have the same hash. */
    private static List<Group> shuffled(List<Group> groups, long seed) {
        long[] hashes = new long[groups.size()];
        Arrays.setAll(hashes, i -> Shingles.mix(seed * 0x9E3779B97F4A7C15L + i + 1));
        long[] sorted = hashes.clone();
        HashSort.sort(sorted);
        List<Group> order = new ArrayList<>(groups);
        for (int i = 0; i < hashes.length; i++) {
            order.set(Arrays.binarySearch(sorted, hashes[i]), groups.get(i));
        }
        return order;
    }

    /**
     * Assigns each group to the fold with the fewest rows of its stratum, breaking ties by total rows.
     *
     * @return the counted rows of each fold, in corpus order; no fold is empty
     */
    private static List<List<Example>> deal(Corpus corpus, Collection<List<Group>> strata, int count) {
        List<Example> rows = corpus.counted();
        int[] partOf = new int[rows.size()];
        int[] total = new int[count];
        for (List<Group> stratum : strata) {
            int[] filled = new int[count];
            for (Group group : stratum) {
                int part = smallest(filled, total);
                filled[part] += group.rows.size();
                total[part] += group.rows.size();
                group.rows.forEach(row -> partOf[row] = part);
            }
        }
        List<List<Example>> parts =
                Arrays.stream(total).<List<Example>>mapToObj(ArrayList::new).toList();
        for (int r = 0; r < partOf.length; r++) {
            parts.get(partOf[r]).add(rows.get(r));
        }
        return parts;
    }

    private static int smallest(int[] filled, int[] total) {
        int smallest = 0;
        for (int p = 1; p < filled.length; p++) {
            if (filled[p] < filled[smallest] || (filled[p] == filled[smallest] && total[p] < total[smallest])) {
                smallest = p;
            }
        }
        return smallest;
    }
}
