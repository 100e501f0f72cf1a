package org.parasift.builder.development;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.builder.data.NewsData;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.data.SamplingUnits;

/** The labelled rows of a set without near-duplicates of training articles, unless the whole set is training data. */
record UnseenRows(Corpus corpus, TrainingOverlap overlap, SamplingUnits sites) {
    /** Applies the overlap, and returns empty unless rows of both labels remain. */
    static Optional<UnseenRows> of(Corpus all, TrainingOverlap overlap) {
        Corpus corpus = all.without(Set.copyOf(overlap.excluded()));
        return corpus.labels().equals(NewsData.LABELS)
                ? Optional.of(new UnseenRows(corpus, overlap, Sites.of(corpus)))
                : Optional.empty();
    }

    /** Returns the scored rows of each article. */
    List<List<Example>> articles() {
        return List.copyOf(Example.byArticle(corpus.counted()).values());
    }

    /** Returns the lines of an article that are certainly story. */
    static List<String> storyLines(List<Example> article) {
        return article.stream()
                .filter(row -> row.sure() == Sure.YES && !NewsData.isSpam(row))
                .map(Example::text)
                .toList();
    }

    /**
     * Returns a set of articles that were built from these, or empty if there are none.
     *
     * @param siteOf the number of each new article's site, by its ID
     */
    Optional<UnseenRows> derive(List<Example> rows, Map<String, Integer> siteOf) {
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        Corpus derived = new Corpus(
                corpus.name(),
                corpus.file(),
                false,
                rows.stream().map(Example::article).distinct().toList(),
                rows,
                corpus.sha256ByFile(),
                0);
        return Optional.of(new UnseenRows(derived, overlap, new SamplingUnits("site", siteOf)));
    }

    SetResult result(String title, String file, List<Metric> metrics) {
        return new SetResult(title, file, articles().size(), sites.count(corpus.counted()), overlap, metrics);
    }
}
