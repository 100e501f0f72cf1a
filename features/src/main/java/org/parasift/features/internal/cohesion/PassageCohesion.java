package org.parasift.features.internal.cohesion;

import org.parasift.features.internal.text.Buffers;
import org.parasift.features.internal.text.ContentWords;

/**
 * Finds the passage of one to four paragraphs around each paragraph that is least similar to the rest of the article,
 * both lexically and semantically. Paragraphs from an unrelated article resemble each other, so only the passage as a
 * whole is an outlier. Reusable and not thread-safe.
 */
public final class PassageCohesion {
    private static final int LONGEST = OutlierPassages.LONGEST;

    private final OutlierPassages byWords = new OutlierPassages();
    private final OutlierPassages byMeaning = new OutlierPassages();
    /** The total idf of each passage's words, indexed by {@link #place}. */
    private double[] all = new double[64 * LONGEST];

    /** The total idf of the words that appear in no prose outside the passage. */
    private double[] inside = new double[64 * LONGEST];

    /** The part of {@link #inside} from words that appear in at least two of the passage's paragraphs. */
    private double[] recurring = new double[64 * LONGEST];

    private float[] bridge = new float[64];
    private float[] withAround = new float[64];

    public void find(ContentWords content, SemanticCohesion meaning, int paragraphs) {
        byWords.clear(paragraphs);
        byMeaning.clear(paragraphs);
        addWords(content, paragraphs);
        for (int from = 0; from < paragraphs; from++) {
            int longest = Math.min(LONGEST, paragraphs - from);
            compareWords(content, from, longest, meaning.prose());
            compareMeaning(content, meaning, from, longest);
        }
        byWords.find(content, paragraphs);
        byMeaning.find(content, paragraphs);
        lookAround(content, meaning, paragraphs);
    }

    /** Returns the passages with the lowest word overlap with the other prose. */
    public OutlierPassages byWords() {
        return byWords;
    }

    /** Returns the passages with the lowest cosine with the other prose. */
    public OutlierPassages byMeaning() {
        return byMeaning;
    }

    /** Returns the cosine between the prose before and after a paragraph's {@link #byMeaning} passage. */
    public float bridge(int paragraph) {
        return bridge[paragraph];
    }

    /** Returns the cosine between that passage and the prose around it. */
    public float withAround(int paragraph) {
        return withAround[paragraph];
    }

    /** Returns the fraction of that passage's words that recur in it but appear in no other prose. */
    public float ownWords(int paragraph) {
        int passage = place(byMeaning.first(paragraph), byMeaning.last(paragraph));
        return all[passage] > 0 ? (float) (recurring[passage] / all[passage]) : 0;
    }

    /**
     * Adds each word's idf once, to the shortest passage that it counts for. {@link #compareWords} accumulates the
     * longer passages. These sums are exact in any order.
     */
    private void addWords(ContentWords content, int paragraphs) {
        all = Buffers.zeroed(all, paragraphs * LONGEST);
        inside = Buffers.zeroed(inside, paragraphs * LONGEST);
        recurring = Buffers.zeroed(recurring, paragraphs * LONGEST);
        bridge = Buffers.fit(bridge, paragraphs);
        withAround = Buffers.fit(withAround, paragraphs);
        for (int p = 0; p < paragraphs; p++) {
            int farthest = Math.max(0, p - LONGEST + 1);
            for (int i = content.first(p); i < content.end(p); i++) {
                int word = content.word(i);
                double idf = content.idf(word);
                int first = Math.max(farthest, content.paragraphBefore(i) + 1);
                all[place(first, p)] += idf;
                int last = Math.max(p, content.lastProse(word));
                int lastOfTwo = Math.max(last, content.paragraphAfter(i));
                int latest = Math.min(p, content.firstProse(word));
                for (int from = Math.max(first, last - LONGEST + 1); from <= latest; from++) {
                    inside[place(from, last)] += idf;
                    if (lastOfTwo - from < LONGEST) {
                        recurring[place(from, lastOfTwo)] += idf;
                    }
                }
            }
            // Words counted for a passage that starts earlier also count for those that start later.
            for (int from = farthest + 1; from <= p; from++) {
                all[place(from, p)] += all[place(from - 1, p)];
            }
        }
    }

    /** Returns the array index of a passage, ordered by first paragraph and then by length. */
    private static int place(int first, int last) {
        return first * LONGEST + last - first;
    }

    /**
     * Computes the idf-weighted word overlap with the other prose for each passage that starts at a paragraph. A
     * passage that contains all the prose is skipped.
     */
    private void compareWords(ContentWords content, int from, int longest, int prose) {
        int left = prose;
        for (int size = 1; size <= longest; size++) {
            int last = from + size - 1;
            int at = place(from, last);
            if (size > 1) {
                all[at] += all[at - 1];
                inside[at] += inside[at - 1];
                recurring[at] += recurring[at - 1];
            }
            left -= content.isProse(last) ? 1 : 0;
            byWords.set(from, size, left > 0 ? LexicalCohesion.share(all[at] - inside[at], all[at]) : Float.NaN);
        }
    }

    /** Computes the cosine with the other prose for each passage that starts at a paragraph. */
    private void compareMeaning(ContentWords content, SemanticCohesion meaning, int from, int longest) {
        DotProducts products = meaning.products();
        int left = meaning.prose();
        double square = 0;
        double withProse = 0;
        // Dot products of the passage's prose with the passage, with all prose and with itself.
        double own = 0;
        double ownWithProse = 0;
        double ownSquare = 0;
        for (int size = 1; size <= longest; size++) {
            int p = from + size - 1;
            double before = 0;
            double proseBefore = 0;
            for (int q = from; q < p; q++) {
                double product = products.of(p, q);
                before += product;
                proseBefore += content.isProse(q) ? product : 0;
            }
            double itself = products.of(p, p);
            square += 2 * before + itself;
            withProse += products.withProse(p);
            own += proseBefore;
            if (content.isProse(p)) {
                own += before + itself;
                ownWithProse += products.withProse(p);
                ownSquare += 2 * proseBefore + itself;
                left--;
            }
            double rest = products.squareOfRest(ownWithProse, ownSquare);
            byMeaning.set(from, size, left > 0 ? DotProducts.cosine(withProse - own, square, rest) : Float.NaN);
        }
    }

    /** Compares each semantic outlier passage with the prose around it. Adjacent paragraphs reuse the result. */
    private void lookAround(ContentWords content, SemanticCohesion meaning, int paragraphs) {
        for (int p = 0; p < paragraphs; p++) {
            int first = byMeaning.first(p);
            if (p == 0 || first != byMeaning.first(p - 1) || byMeaning.last(p) != byMeaning.last(p - 1)) {
                meaning.lookAround(content, first, byMeaning.last(p));
            }
            bridge[p] = meaning.bridgeOfLast();
            withAround[p] = meaning.withAroundOfLast();
        }
    }
}
