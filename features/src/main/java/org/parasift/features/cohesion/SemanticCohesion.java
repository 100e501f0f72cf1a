package org.parasift.features.cohesion;

import java.util.Arrays;
import org.parasift.features.text.ContentWords;
import org.parasift.features.text.WordTable;

/**
 * Computes the cosine similarity of each paragraph to the rest of its article. A paragraph's vector is the sum of its
 * content words' vectors. Reusable and not thread-safe.
 */
public final class SemanticCohesion {
    /** Each paragraph is compared with at most so many prose paragraphs, evenly spread over the article. */
    private static final int COMPARED = 64;

    /** How far to look for the prose before and after a passage, and how many paragraphs of it are taken. */
    private static final int REACH = 4;

    private static final int TAKEN = 2;

    /** Paragraphs up to this distance are near. */
    private static final int NEAR = 2;

    /** In place of the cosine with a paragraph beyond the first or the last. */
    private static final float NO_NEIGHBOUR = -0.1f;

    private final WordVectors wordVectors = new WordVectors();
    /** Passages with all that is looked at around them are within this distance. */
    private final DotProducts products = new DotProducts(2 * REACH + OutlierPassages.LONGEST - 1);

    private final NearestParagraphs nearest = new NearestParagraphs();
    private int dimensions;
    /** The vector of each paragraph, an array of its own: only so the compiler adds several dimensions at once. */
    private float[][] vectors = new float[0][];

    private float[] lengths = new float[0];
    private int paragraphs;
    /** The prose paragraphs. */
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
    /** The prose before and after a passage, and the passage. */
    private final int[] around = new int[2 * TAKEN + OutlierPassages.LONGEST];

    private float bridgeOfLast;
    private float withAroundOfLast;

    /** Compares the paragraphs of an article. */
    public void find(ContentWords content, int count, WordTable table) {
        paragraphs = count;
        reserve(table.dimensions());
        wordVectors.read(content, table);
        Arrays.fill(total, 0);
        proseCount = 0;
        for (int p = 0; p < paragraphs; p++) {
            wordVectors.sum(content, p, vectors[p]);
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

    /** The cosine of a paragraph with all other prose. */
    public float withRest(int paragraph) {
        return withRest[paragraph];
    }

    /** The median of the cosines of all prose paragraphs with the rest. */
    public float median() {
        return median;
    }

    /** The cosine with the paragraph before. */
    public float withPrevious(int paragraph) {
        return paragraph > 0 ? withNext[paragraph - 1] : NO_NEIGHBOUR;
    }

    /** The cosine with the paragraph after. */
    public float withNext(int paragraph) {
        return withNext[paragraph];
    }

    /** The cosine of a paragraph with the prose that is not near. */
    public float withFar(int paragraph) {
        return withFar[paragraph];
    }

    /** The cosine of the prose right before a paragraph with that right after it. */
    public float bridge(int paragraph) {
        return bridge[paragraph];
    }

    /** The cosine of a paragraph with the prose right before and right after it. */
    public float withAround(int paragraph) {
        return withAround[paragraph];
    }

    /** The greatest cosines of each paragraph with single prose paragraphs that are not near. */
    public NearestParagraphs nearest() {
        return nearest;
    }

    /** Compares a passage of at most four paragraphs with the prose right before and right after it. */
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

    /** The cosine of the prose before with the prose after the passage that {@link #lookAround} was called for last. */
    float bridgeOfLast() {
        return bridgeOfLast;
    }

    /** The cosine of that passage with the prose before and after. */
    float withAroundOfLast() {
        return withAroundOfLast;
    }

    /** How many paragraphs are prose. */
    int prose() {
        return proseCount;
    }

    DotProducts products() {
        return products;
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

    /** Compares each paragraph with the prose paragraphs that are not near; two such are compared once. */
    private void findNearest() {
        nearest.clear(paragraphs);
        int compared = Math.min(proseCount, COMPARED);
        int step = Math.max(proseCount, COMPARED);
        int next = 0;
        for (int p = 0; p < paragraphs; p++) {
            // Those compared are prose number 0, step / 64, 2 step / 64 …; those up to `next` have met p before.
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
        if (lengths.length < paragraphs) {
            int capacity = Math.max(paragraphs, 2 * lengths.length);
            lengths = new float[capacity];
            prose = new int[capacity];
            withRest = new float[capacity];
            withNext = new float[capacity];
            withFar = new float[capacity];
            bridge = new float[capacity];
            withAround = new float[capacity];
            sorted = new float[capacity];
        }
    }
}
