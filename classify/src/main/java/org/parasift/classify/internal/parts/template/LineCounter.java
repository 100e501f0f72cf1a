package org.parasift.classify.internal.parts.template;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.parts.template.ArticleLines.Line;

/**
 * Computes the {@link LineCounts} of a corpus. The lines are partitioned by key and aggregated one partition at a time, so
 * memory grows only by 28 bytes per article. {@link #add} is thread-safe.
 */
@SuppressWarnings("missing-explicit-ctor") // exported only for Parasift's other jars
public final class LineCounter implements Closeable {
    private final LinePartitions partitions = new LinePartitions();
    private final Map<String, Integer> siteNumbers = new HashMap<>();
    private final List<String> siteNames = new ArrayList<>();
    private long read;
    private long withoutSite;

    // One element per article that has any words.
    private int size;
    private int[] sites = new int[64];
    private long[] fingerprints = new long[64];
    private long[] masses = new long[64];

    /**
     * The size of a corpus.
     *
     * @param sites the number of named sites
     * @param largestSite the greatest number of articles with words on one site
     */
    public record Totals(long articles, int sites, long withoutSite, int largestSite) {}

    /** Adds an article, and throws {@link UncheckedIOException} if a temporary file fails. */
    public synchronized void add(ArticleLines article) {
        read++;
        withoutSite += article.site().isEmpty() ? 1 : 0;
        int site = siteNumbers.computeIfAbsent(article.site(), name -> {
            siteNames.add(name);
            return siteNames.size() - 1;
        });
        if (article.lines().isEmpty()) {
            return;
        }
        if (size == sites.length) {
            int capacity = size + size / 2;
            sites = Arrays.copyOf(sites, capacity);
            fingerprints = Arrays.copyOf(fingerprints, capacity);
            masses = Arrays.copyOf(masses, capacity);
        }
        sites[size] = site;
        fingerprints[size] = article.fingerprint();
        masses[size] = article.mass();
        try {
            for (Line line : article.lines()) {
                partitions.add(size, line);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        size++;
    }

    /** Reports the counts of every line that is in enough articles, in no particular order. */
    public synchronized Totals finish(Consumer<LineCounts> recurring) throws IOException {
        long[] weights = weights();
        List<LineCounts.Site> totals = siteTotals(weights);
        for (int partition = 0; partition < LinePartitions.COUNT; partition++) {
            Map<Long, Sum> sums = new HashMap<>();
            repeatedKeys(partition, LineCounts.MIN_ARTICLES).keySet().forEach(key -> sums.put(key, new Sum()));
            partitions.forEach(partition, (article, line) -> {
                Sum sum = sums.get(line.key());
                if (sum != null) {
                    sum.add(line, sites[article], weights[article], fingerprints[article]);
                }
            });
            sums.forEach((key, sum) -> recurring.accept(sum.counts(key, totals.get(sum.site))));
        }
        int largest = totals.stream().mapToInt(LineCounts.Site::articles).max().orElse(0);
        return new Totals(read, siteNames.size() - (withoutSite > 0 ? 1 : 0), withoutSite, largest);
    }

    private long[] weights() throws IOException {
        long[] shares = new long[size];
        for (int partition = 0; partition < LinePartitions.COUNT; partition++) {
            Map<Long, Integer> repeated = repeatedKeys(partition, 2);
            partitions.forEach(partition, (article, line) -> {
                int mass = Line.mass(line.match(), line.length());
                shares[article] += mass == 0 ? 0 : ArticleLines.share(mass, repeated.getOrDefault(line.key(), 1));
            });
        }
        Arrays.setAll(shares, article -> ArticleLines.weight(shares[article], masses[article]));
        return shares;
    }

    private List<LineCounts.Site> siteTotals(long[] weights) {
        int[] articles = new int[siteNames.size()];
        long[] weight = new long[siteNames.size()];
        for (int article = 0; article < size; article++) {
            articles[sites[article]]++;
            weight[sites[article]] += weights[article];
        }
        List<LineCounts.Site> totals = new ArrayList<>();
        for (int site = 0; site < articles.length; site++) {
            totals.add(new LineCounts.Site(siteNames.get(site), articles[site], weight[site]));
        }
        return totals;
    }

    /** Returns the keys of a partition that are in at least so many articles, with their counts. */
    private Map<Long, Integer> repeatedKeys(int partition, int least) throws IOException {
        long[] keys = partitions.keys(partition);
        Arrays.sort(keys);
        Map<Long, Integer> counts = new HashMap<>();
        int start = 0;
        for (int end = 1; end <= keys.length; end++) {
            if (end == keys.length || keys[end] != keys[start]) {
                if (end - start >= least) {
                    counts.put(keys[start], end - start);
                }
                start = end;
            }
        }
        return counts;
    }

    /** Deletes the temporary file. */
    @Override
    public synchronized void close() throws IOException {
        partitions.close();
    }

    /** The running aggregates of one key. */
    private static final class Sum {
        private final Set<Integer> variants = new HashSet<>();
        private Match match = Match.WORDS;
        private int site;
        private int articles;
        private long weight;
        private int maxLength;
        private long earliest = Long.MAX_VALUE;
        private long latest = Long.MIN_VALUE;
        private long latestOriginal = Long.MIN_VALUE;

        void add(Line line, int articleSite, long articleWeight, long fingerprint) {
            match = line.match();
            site = articleSite;
            articles++;
            weight += articleWeight;
            variants.add(line.variant());
            maxLength = Math.max(maxLength, line.length());
            earliest = Math.min(earliest, line.occurrence(fingerprint));
            latest = Math.max(latest, line.occurrence(fingerprint));
            latestOriginal =
                    Math.max(latestOriginal, ArticleLines.originalsLast(line.occurrence(fingerprint), articleWeight));
        }

        LineCounts counts(long key, LineCounts.Site totals) {
            long last = LineCounts.latest(weight, latest, latestOriginal);
            return new LineCounts(totals, key, match, articles, weight, variants.size(), maxLength, earliest, last);
        }
    }
}
