package org.parasift.train.news;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.parasift.train.corpus.Example;
import org.parasift.train.news.internal.examples.Kinds;

/**
 * Generates articles with inserted text from other articles, teasers and repeats. Not thread-safe.
 *
 * @deprecated {@link NewsTrainer} generates these articles itself.
 */
@Deprecated(since = "0.4.0")
public final class Splicer {
    /** The kind of a paragraph from another story. */
    public static final String BLURB = Kinds.BLURB;

    /** The kind of another story's headline. */
    public static final String TEASER = Kinds.TEASER;

    /** The kind of a repeat of earlier text. */
    public static final String REPEAT = Kinds.REPEAT;

    private static final NewsData NO_CLUSTERS =
            new NewsData(List.of(), List.of(), List.of(), List.of(), Set.of(), Map.of(), Set.of(), new TreeMap<>());

    private final SplicingPool pool;
    private long nextSeed;

    /**
     * Creates a generator from the parts of a {@link SplicingPool}.
     *
     * @throws org.parasift.train.fit.TooFewRowsException if {@code hosts}, {@code alike} or {@code titles} is empty
     */
    public Splicer(
            List<RawArticle> hosts, List<RawArticle> alike, List<RawArticle> others, List<String> titles, long seed) {
        pool = new SplicingPool(convert(hosts), convert(alike), convert(others), titles);
        nextSeed = seed;
        SyntheticArticles.make(pool, 0, seed); // rejects an incomplete pool
    }

    /** Returns the rows of new articles named {@code splice-i}. */
    public List<Example> make(int articles) {
        return SyntheticArticles.make(pool, articles, nextSeed++);
    }

    private static List<SplicingArticle> convert(List<RawArticle> articles) {
        return articles.stream()
                .map(raw -> SplicingArticle.of(raw, NO_CLUSTERS))
                .toList();
    }
}
