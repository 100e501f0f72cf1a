package org.parasift.features.internal.cohesion;

import java.util.Arrays;
import org.parasift.features.internal.text.Buffers;
import org.parasift.features.internal.text.ContentWords;
import org.parasift.features.internal.text.WordTable;

/**
 * Computes the cosine similarity of each paragraph to the rest of its article. A paragraph's vector is the sum of its
 * content words' vectors. Reusable and not thread-safe.
 */
public final class SemanticCohesion {
    /** The maximum number of prose paragraphs that a paragraph is compared with, spread evenly over the article. */
    private static final int COMPARED = 64;

    /** The search distance for prose on each side of a passage, and the number of paragraphs used. */
    private static final int REACH = 4;

    private static final int TAKEN = 2;

    /** The maximum distance at which paragraphs count as near. */
    private static final int NEAR = 2;

    /** The default cosine when there is no previous or next paragraph. */
    private static final float NO_NEIGHBOUR = -0.1f;

    /** Covers the longest passage and the search distance on both sides. */
    private final DotProducts products = new DotProducts(2 * REACH + OutlierPassages.LONGEST - 1);

    private final NearestParagraphs nearest = new NearestParagraphs();
    /** The table rows of one paragraph's words. */
    private int[] rows = new int[64];

    /** Keeps the JIT compiler from removing the reads of {@link #prefetch}. */
    @SuppressWarnings("UnusedVariable")
    private float prefetched;

    private int dimensions;
    /** One array per paragraph, which allows the JIT compiler to vectorize the additions. */
    private float[][] vectors = new float[0][];

    private float[] lengths = new float[0];
    private int paragraphs;
    private int[] prose = new int[0];

    private int proseCount;
    private float[] total = new float[0];
    private float[] withRest = new float[0];
    private float[] withNext = new float[0];
    private float[] withFar = new float[0];
    private float[] bridge = new float[0];
    private float[] withAround = new float[0];
    private float[] sorted = new float[0];
    private float median;
    /** The indices of the prose before a passage, the prose after it, and the passage itself. */
    private final int[] around = new int[2 * TAKEN + OutlierPassages.LONGEST];

    private float bridgeOfLast;
    private float withAroundOfLast;

    public void find(ContentWords content, int count, WordTable table) {
        paragraphs = count;
        reserve(table.dimensions());
        prefetch(content, table);
        Arrays.fill(total, 0);
        proseCount = 0;
        for (int p = 0; p < paragraphs; p++) {
            sumWords(content, p, table);
            if (content.isProse(p)) {
                prose[proseCount++] = p;
                DotProducts.add(vectors[p], total);
            }
        }
        products.find(vectors, paragraphs, total);
        for (int p = 0; p < paragraphs; p++) {
            lengths[p] = (float) Math.sqrt(products.of(p, p));
        }
        for (int p = 0; p < paragraphs; p++) {
            double own = content.isProse(p) ? products.of(p, p) : 0;
            double ownWithProse = content.isProse(p) ? products.withProse(p) : 0;
            withRest[p] = DotProducts.cosine(
                    products.withProse(p) - own, products.of(p, p), products.squareOfRest(ownWithProse, own));
            withNext[p] = p + 1 < paragraphs ? cosine(p, p + 1) : NO_NEIGHBOUR;
            withFar[p] = cosineWithFar(content, p);
            lookAround(content, p, p);
            bridge[p] = bridgeOfLast;
            withAround[p] = withAroundOfLast;
        }
        for (int i = 0; i < proseCount; i++) {
            sorted[i] = withRest[prose[i]];
        }
        median = LexicalCohesion.median(sorted, proseCount);
        findNearest();
    }

    /** Returns the cosine between a paragraph and all other prose. */
    public float withRest(int paragraph) {
        return withRest[paragraph];
    }

    /** Returns the median {@link #withRest} of the prose paragraphs. */
    public float median() {
        return median;
    }

    /** Returns the cosine with the previous paragraph. */
    public float withPrevious(int paragraph) {
        return paragraph > 0 ? withNext[paragraph - 1] : NO_NEIGHBOUR;
    }

    /** Returns the cosine with the next paragraph. */
    public float withNext(int paragraph) {
        return withNext[paragraph];
    }

    /** Returns the cosine with the prose more than two paragraphs away. */
    public float withFar(int paragraph) {
        return withFar[paragraph];
    }

    /** Returns the cosine between the prose before a paragraph and the prose after it. */
    public float bridge(int paragraph) {
        return bridge[paragraph];
    }

    /** Returns the cosine between a paragraph and the prose around it. */
    public float withAround(int paragraph) {
        return withAround[paragraph];
    }

    /** Returns each paragraph's highest cosines with prose paragraphs more than two away. */
    public NearestParagraphs nearest() {
        return nearest;
    }

    /** Compares a passage of at most four paragraphs with the prose around it. */
    void lookAround(ContentWords content, int first, int last) {
        int from = Math.max(0, first - REACH);
        int to = Math.min(paragraphs - 1, last + REACH);
        int[] some = around;
        int before = 0;
        for (int q = first - 1; q >= from && before < TAKEN; q--) {
            some[before] = q;
            before += content.isProse(q) ? 1 : 0;
        }
        int after = before;
        for (int q = last + 1; q <= to && after < before + TAKEN; q++) {
            some[after] = q;
            after += content.isProse(q) ? 1 : 0;
        }
        int end = after;
        for (int q = first; q <= last; q++) {
            some[end++] = q;
        }
        double across = products.ofSums(some, 0, before, some, before, after);
        double beforeSquare = products.ofSums(some, 0, before, some, 0, before);
        double afterSquare = products.ofSums(some, before, after, some, before, after);
        bridgeOfLast = DotProducts.cosine(across, beforeSquare, afterSquare);
        withAroundOfLast = DotProducts.cosine(
                products.ofSums(some, 0, after, some, after, end),
                products.ofSums(some, after, end, some, after, end),
                beforeSquare + 2 * across + afterSquare);
    }

    /** Returns the cosine between the prose before and after the passage of the last {@link #lookAround}. */
    float bridgeOfLast() {
        return bridgeOfLast;
    }

    /** Returns the cosine between that passage and the prose around it. */
    float withAroundOfLast() {
        return withAroundOfLast;
    }

    /** Returns the number of prose paragraphs. */
    int prose() {
        return proseCount;
    }

    DotProducts products() {
        return products;
    }

    /** Reads both ends of every word's vector, so that the cache misses overlap. */
    private void prefetch(ContentWords content, WordTable table) {
        float sum = 0;
        for (int word = 0; word < content.size() && dimensions > 0; word++) {
            int row = content.row(word);
            if (row >= 0) {
                sum += table.number(row, 0) + table.number(row, dimensions - 1);
            }
        }
        prefetched = sum;
    }

    /** Computes a paragraph's vector from those of its words that have one. */
    private void sumWords(ContentWords content, int p, WordTable table) {
        rows = Buffers.fit(rows, content.end(p) - content.first(p));
        int count = 0;
        for (int i = content.first(p); i < content.end(p); i++) {
            int row = content.row(content.word(i));
            rows[count] = row;
            count += ~row >>> 31;
        }
        table.sum(rows, count, vectors[p]);
    }

    private float cosineWithFar(ContentWords content, int p) {
        int left = proseCount;
        double near = 0;
        double nearWithProse = 0;
        double nearSquare = 0;
        int from = Math.max(0, p - NEAR);
        for (int q = from; q <= Math.min(paragraphs - 1, p + NEAR); q++) {
            if (content.isProse(q)) {
                left--;
                near += products.of(p, q);
                nearWithProse += products.withProse(q);
                nearSquare += products.of(q, q);
                for (int other = from; other < q; other++) {
                    nearSquare += content.isProse(other) ? 2 * products.of(other, q) : 0;
                }
            }
        }
        double square = left > 0 ? products.squareOfRest(nearWithProse, nearSquare) : 0;
        return DotProducts.cosine(products.withProse(p) - near, products.of(p, p), square);
    }

    /** Compares each paragraph with the distant prose paragraphs, computing each pair once. */
    private void findNearest() {
        nearest.clear(paragraphs);
        int compared = Math.min(proseCount, COMPARED);
        int step = Math.max(proseCount, COMPARED);
        int next = 0;
        for (int p = 0; p < paragraphs; p++) {
            // The sample is prose 0, step / 64, 2 * step / 64 and so on. A sampled p has met those before `next`.
            boolean own = next < compared && prose[(int) ((long) next * step / COMPARED)] == p;
            for (int k = own ? next + 1 : 0; k < compared; k++) {
                int q = prose[(int) ((long) k * step / COMPARED)];
                if (Math.abs(q - p) > NEAR) {
                    float cosine = cosine(p, q);
                    nearest.add(p, cosine);
                    if (own) {
                        nearest.add(q, cosine);
                    }
                }
            }
            next += own ? 1 : 0;
        }
    }

    private float cosine(int p, int q) {
        float product = lengths[p] * lengths[q];
        double dot = products.knows(Math.abs(p - q)) ? products.of(p, q) : DotProducts.dot(vectors[p], vectors[q]);
        return product > 0 ? (float) dot / product : 0;
    }

    private void reserve(int newDimensions) {
        if (dimensions != newDimensions) {
            dimensions = newDimensions;
            total = new float[dimensions];
            vectors = new float[0][];
        }
        if (vectors.length < paragraphs) {
            int known = vectors.length;
            vectors = Arrays.copyOf(vectors, Math.max(paragraphs, 2 * known));
            for (int p = known; p < vectors.length; p++) {
                vectors[p] = new float[dimensions];
            }
        }
        lengths = Buffers.fit(lengths, paragraphs);
        prose = Buffers.fit(prose, paragraphs);
        withRest = Buffers.fit(withRest, paragraphs);
        withNext = Buffers.fit(withNext, paragraphs);
        withFar = Buffers.fit(withFar, paragraphs);
        bridge = Buffers.fit(bridge, paragraphs);
        withAround = Buffers.fit(withAround, paragraphs);
        sorted = Buffers.fit(sorted, paragraphs);
    }
}
