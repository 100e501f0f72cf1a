package org.parasift.train.internal.data;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.text.ArticleGroups;
import org.parasift.train.internal.text.Clusters;

/**
 * The groups of rows that confidence bounds and tests treat as independent: sites if the data names at least two,
 * otherwise articles. Near-duplicate articles share a unit, and so do the texts of a group.
 *
 * @param name {@code "site"}, {@code "article"} or {@code "text"}
 * @param unitOf the unit number of each article, by article ID
 */
public record SamplingUnits(String name, Map<String, Integer> unitOf) {
    public SamplingUnits {
        unitOf = Map.copyOf(unitOf);
    }

    /** Groups a corpus by site if possible, otherwise by article. */
    public static SamplingUnits of(Corpus corpus) {
        return of(corpus, true);
    }

    /** Groups a corpus into units. If {@code sites} is false, results apply only to new articles from the same sites. */
    public static SamplingUnits of(Corpus corpus, boolean sites) {
        int[] story = corpus.standalone()
                ? ArticleGroups.byName(corpus.articles(), corpus.groups(), Clusters.of(corpus.articles(), true))
                : ArticleGroups.byStory(corpus.articles());
        Set<String> named = corpus.examples().stream().map(Example::site).collect(Collectors.toSet());
        named.remove("");
        boolean bySite = sites && named.size() > 1;
        Map<String, Integer> unitOf = Clusters.byId(
                corpus.articles(), bySite ? ArticleGroups.byName(corpus.articles(), corpus.sites(), story) : story);
        return new SamplingUnits(bySite ? "site" : corpus.standalone() ? "text" : "article", unitOf);
    }

    /** Returns the number of a row's unit. */
    public int of(Example row) {
        Integer unit = unitOf.get(row.article().id());
        if (unit == null) {
            throw new IllegalArgumentException("article " + row.article().id() + " is in no unit");
        }
        return unit;
    }

    /** Returns the number of distinct units among these rows. */
    public int count(List<Example> rows) {
        return (int) rows.stream().map(this::of).distinct().count();
    }
}
