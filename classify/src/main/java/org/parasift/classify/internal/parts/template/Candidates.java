package org.parasift.classify.internal.parts.template;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Template;

/**
 * Collects the recurring lines of a corpus, up to a memory limit. Call {@link #add} for all of them, then
 * {@link #exampleArticles}, {@link #observe} and {@link #decide}. The order within a step does not matter. Thread-safe.
 */
public final class Candidates {
    /** Allows for about 400,000 lines of typical length. */
    private static final long MAX_BYTES = 200_000_000;

    /** The size of a candidate and its template, without the text. */
    private static final int BYTES_PER_LINE = 330;

    private static final Comparator<LineCounts> RAREST_FIRST =
            Comparator.comparingInt(LineCounts::articles).thenComparingLong(LineCounts::key);

    private static final Comparator<Template> FILE_ORDER = Comparator.comparing(Template::site)
            .thenComparing(Comparator.comparingInt(Template::articles).reversed())
            .thenComparing(Template::line)
            .thenComparing(Template::match);

    private final long maxBytes;
    private final PriorityQueue<LineCounts> collected = new PriorityQueue<>(RAREST_FIRST);
    private long bytes;
    private long omitted;

    /** The most frequent line that did not fit. Omitting all rarer ones makes the selection independent of their order. */
    private @Nullable LineCounts cutOff;

    private long[] keys = {};
    private List<Candidate> byKey = List.of();

    public Candidates() {
        this(MAX_BYTES);
    }

    Candidates(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Adds a line if it recurs often enough. */
    public synchronized void add(LineCounts counts) {
        if (!counts.recurs()) {
            return;
        }
        if (cutOff != null && RAREST_FIRST.compare(counts, cutOff) < 0) {
            omitted++;
            return;
        }
        collected.add(counts);
        bytes += bytes(counts);
        while (bytes > maxBytes) {
            cutOff = collected.remove();
            bytes -= bytes(cutOff);
            omitted++;
        }
    }

    private static long bytes(LineCounts counts) {
        return BYTES_PER_LINE + 2L * counts.maxLength();
    }

    /** Ends the counting, and returns the articles to observe. */
    public synchronized ExampleArticles exampleArticles() {
        byKey = collected.stream()
                .sorted(Comparator.comparingLong(LineCounts::key))
                .map(Candidate::new)
                .toList();
        keys = byKey.stream().mapToLong(candidate -> candidate.counts().key()).toArray();
        return new ExampleArticles(
                collected.stream().flatMapToLong(LineCounts::examples).sorted().toArray(), keys);
    }

    /** Adds an observation from one of the example articles. */
    public synchronized void observe(Observation observation) {
        byKey.get(Arrays.binarySearch(keys, observation.key())).observe(observation);
    }

    /** Returns the observed lines. */
    synchronized List<Candidate> observed() {
        return byKey.stream().filter(Candidate::isObserved).toList();
    }

    /** Returns a template for each line, sorted by site and then by descending count, given the scoring model's manifest. */
    public synchronized List<Template> decide(Map<String, String> manifest) {
        Optional<TemplateThresholds> thresholds = TemplateThresholds.of(manifest);
        return observed().stream()
                .map(line -> TemplateRule.decide(line, thresholds))
                .sorted(FILE_ORDER)
                .toList();
    }

    /** Returns the number of recurring lines that exceeded the memory limit. */
    public synchronized long omitted() {
        return omitted;
    }
}
