package org.parasift.train.news.internal.development;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.SamplingUnits;
import org.parasift.train.news.NewsData;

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

    SetResult result(String title, String file, List<Metric> metrics) {
        return new SetResult(title, file, articles().size(), sites.count(corpus.counted()), overlap, metrics);
    }
}
