package org.parasift.features.cohesion;

import java.util.Arrays;
import org.parasift.features.text.ContentWords;

/**
 * Finds the passage of one to four paragraphs around each paragraph that is least similar to the rest of the article,
 * both lexically and semantically. Paragraphs from an unrelated article resemble each other, so only the passage as a
 * whole is an outlier. Reusable and not thread-safe.
 */
public final class PassageCohesion {
    private static final int LONGEST = OutlierPassages.LONGEST;

    private final OutlierPassages byWords = new OutlierPassages();
    private final OutlierPassages byMeaning = new OutlierPassages();
    /** The summed idf of the words of each passage, see {@link #place}. */
    private double[] all = new double[64 * LONGEST];

    /** The same of the words that no prose outside the passage has. */
    private double[] inside = new double[64 * LONGEST];

    /** The same of those of them that stand in two of its paragraphs. */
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

    /** The passages that share the smallest part of their words with prose outside. */
    public OutlierPassages byWords() {
        return byWords;
    }

    /** The passages with the smallest cosine with all other prose. */
    public OutlierPassages byMeaning() {
        return byMeaning;
    }

    /** The cosine of the prose right before the passage {@link #byMeaning} around a paragraph with that right after it. */
    public float bridge(int paragraph) {
        return bridge[paragraph];
    }

    /** The cosine of the same passage with the prose right before and right after it. */
    public float withAround(int paragraph) {
        return withAround[paragraph];
    }

    /** The share of the same passage's words that stand in two of its paragraphs but in no prose outside. */
    public float ownWords(int paragraph) {
        int passage = place(byMeaning.first(paragraph), byMeaning.last(paragraph));
        return all[passage] > 0 ? (float) (recurring[passage] / all[passage]) : 0;
    }

    /**
     * Enters the idf of every word of a passage once, at the shortest passage that it counts for; {@link #compareWords}
     * adds up the longer ones. Sums of these numbers are exact in any order.
     */
    private void addWords(ContentWords content, int paragraphs) {
        if (all.length < paragraphs * LONGEST) {
            int capacity = Math.max(paragraphs * LONGEST, 2 * all.length);
            all = new double[capacity];
            inside = new double[capacity];
            recurring = new double[capacity];
            bridge = new float[capacity / LONGEST];
            withAround = new float[capacity / LONGEST];
        }
        Arrays.fill(all, 0, paragraphs * LONGEST, 0);
        Arrays.fill(inside, 0, paragraphs * LONGEST, 0);
        Arrays.fill(recurring, 0, paragraphs * LONGEST, 0);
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
            // What has been added to a passage that begins earlier belongs to those that begin later too.
            for (int from = farthest + 1; from <= p; from++) {
                all[place(from, p)] += all[place(from - 1, p)];
            }
        }
    }

    /** Where the numbers of a passage stand: by its first paragraph, then by its length. */
    private static int place(int first, int last) {
        return first * LONGEST + last - first;
    }

    /**
     * Finds, for the passages that begin with a paragraph, the share of words that prose outside has, weighted by idf. A
     * passage that has all prose in it is left out.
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

    /** Finds, for the same passages, the cosine with all prose outside. */
    private void compareMeaning(ContentWords content, SemanticCohesion meaning, int from, int longest) {
        DotProducts products = meaning.products();
        int left = meaning.prose();
        double square = 0;
        double withProse = 0;
        // Of the prose in the passage: its product with the passage, with all prose and with itself.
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

    /** Compares the passages by meaning with what stands around them; neighbours often share one. */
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
