package org.parasift.features.cohesion;

import java.util.Arrays;

/**
 * How much of each paragraph stands in one earlier or one later paragraph too. A paragraph is a set of numbered items, such
 * as words or trigrams, with weights. Reusable and not thread-safe.
 *
 * <p>Every item has a list of the paragraphs it occurs in; of an item that occurs in very many only the
 * {@value #LOOK_BACK} latest are looked at, so that the work grows with the number of items whatever the article.
 */
public final class ParagraphOverlap {
    private static final int LOOK_BACK = 64;

    /** For each item its latest entry + 1, 0 for none. */
    private int[] latest = new int[1024];

    /** One entry for each item of each paragraph. */
    private int[] paragraphOf = new int[1024];

    /** For each entry the previous one of the same item + 1, 0 for none. */
    private int[] earlier = new int[1024];

    private int entries;

    /** The number of items of each paragraph, and of those that another paragraph has too. */
    private int[] size = new int[64];

    private int[] elsewhere = new int[64];
    /** The weight of all items of each paragraph. */
    private double[] all = new double[64];

    /** The weight of the items that each paragraph has in common with the one begun last. */
    private double[] common = new double[64];
    /** The paragraphs that have any in common with it. */
    private int[] touched = new int[64];

    private int touchedCount;
    private float[] inEarlier = new float[64];
    private float[] inLater = new float[64];
    private float[] ofEarlier = new float[64];
    private float[] similarity = new float[64];
    private int[] mostSimilar = new int[64];

    /** Forgets everything; at most so many items can be added to so many paragraphs. */
    void clear(int mostItems, int paragraphs) {
        entries = 0;
        if (latest.length < mostItems) {
            int capacity = Math.max(mostItems, 2 * latest.length);
            paragraphOf = new int[capacity];
            earlier = new int[capacity];
            latest = new int[capacity];
        }
        if (all.length < paragraphs) {
            int capacity = Math.max(paragraphs, 2 * all.length);
            size = new int[capacity];
            elsewhere = new int[capacity];
            all = new double[capacity];
            common = new double[capacity];
            touched = new int[capacity];
            inEarlier = new float[capacity];
            inLater = new float[capacity];
            ofEarlier = new float[capacity];
            similarity = new float[capacity];
            mostSimilar = new int[capacity];
        }
        Arrays.fill(latest, 0, mostItems, 0);
        Arrays.fill(size, 0, paragraphs, 0);
        Arrays.fill(elsewhere, 0, paragraphs, 0);
        Arrays.fill(all, 0, paragraphs, 0);
        Arrays.fill(common, 0, paragraphs, 0);
        Arrays.fill(inLater, 0, paragraphs, 0);
    }

    /**
     * Adds an item to a paragraph; paragraphs come in order, each is {@link #end ended}. A second time does nothing, nor
     * does an item without weight.
     */
    void add(int paragraph, int item, float weight) {
        int last = latest[item];
        if (weight <= 0 || (last != 0 && paragraphOf[last - 1] == paragraph)) {
            return;
        }
        paragraphOf[entries] = paragraph;
        earlier[entries] = last;
        latest[item] = ++entries;
        size[paragraph]++;
        all[paragraph] += weight;
        if (last != 0) {
            elsewhere[paragraph]++;
            elsewhere[paragraphOf[last - 1]] += earlier[last - 1] == 0 ? 1 : 0;
            compare(last, weight);
        }
    }

    /** Adds so many items of weight 1 that no other paragraph has, and this one not twice. */
    void addUnique(int paragraph, int count) {
        size[paragraph] += count;
        all[paragraph] += count;
    }

    private void compare(int latestEntry, float weight) {
        int other = latestEntry;
        for (int n = 0; n < LOOK_BACK && other != 0; n++) {
            int q = paragraphOf[other - 1];
            if (common[q] == 0) {
                touched[touchedCount++] = q;
            }
            common[q] += weight;
            other = earlier[other - 1];
        }
    }

    /** Ends a paragraph: finds which of those before it has most in common with it. */
    void end(int paragraph) {
        int count = touchedCount;
        touchedCount = 0;
        int best = -1;
        float greatest = 0;
        for (int i = 0; i < count; i++) {
            int q = touched[i];
            float share = (float) (common[q] / all[q]);
            greatest = Math.max(greatest, share);
            inLater[q] = Math.max(inLater[q], share);
            if (best < 0 || common[q] > common[best] || (common[q] == common[best] && q < best)) {
                best = q;
            }
        }
        ofEarlier[paragraph] = greatest;
        mostSimilar[paragraph] = best;
        inEarlier[paragraph] = best < 0 ? 0 : (float) (common[best] / all[paragraph]);
        similarity[paragraph] = best < 0 ? 0 : (float) (common[best] / (all[paragraph] + all[best] - common[best]));
        for (int i = 0; i < count; i++) {
            common[touched[i]] = 0;
        }
    }

    /** The greatest share of a paragraph that stands in one earlier paragraph. */
    public float inEarlier(int paragraph) {
        return inEarlier[paragraph];
    }

    /** The greatest share of a paragraph that stands in one later paragraph. */
    public float inLater(int paragraph) {
        return inLater[paragraph];
    }

    /** The greatest share of an earlier paragraph that stands in this one. */
    public float ofEarlier(int paragraph) {
        return ofEarlier[paragraph];
    }

    /** The share of a paragraph's items that stand in any other. */
    public float inAny(int paragraph) {
        return size[paragraph] == 0 ? 0 : (float) elsewhere[paragraph] / size[paragraph];
    }

    /** The earlier paragraph that has most in common with a paragraph, or -1. */
    public int mostSimilar(int paragraph) {
        return mostSimilar[paragraph];
    }

    /** The Jaccard similarity of the two: what they have in common, among all that they have. */
    public float similarity(int paragraph) {
        return similarity[paragraph];
    }
}
