package org.parasift.features.internal.cohesion;

import org.parasift.features.internal.text.Buffers;

/**
 * Measures how much of each paragraph also appears in a single earlier or later paragraph. A paragraph is a set of
 * weighted items, such as words or trigrams. Reusable and not thread-safe.
 *
 * <p>Each item has a linked list of the paragraphs that contain it. Only the latest {@value #LOOK_BACK} are visited, so
 * the running time is linear in the number of items.
 */
public final class ParagraphOverlap {
    private static final int LOOK_BACK = 64;

    /** The latest entry of each item plus 1, or 0 if it has none. */
    private int[] latest = new int[1024];

    /** The paragraph of each entry. There is one entry per distinct item of a paragraph. */
    private int[] paragraphOf = new int[1024];

    /** The previous entry of the same item plus 1, or 0 if there is none. */
    private int[] earlier = new int[1024];

    private int entries;

    /** The number of items in each paragraph, and the number that also appear in another. */
    private int[] size = new int[64];

    private int[] elsewhere = new int[64];
    /** The total weight of each paragraph's items. */
    private double[] all = new double[64];

    /** The weight of the items that each paragraph shares with the current one. */
    private double[] common = new double[64];
    /** The paragraphs that share an item with the current one. */
    private int[] touched = new int[64];

    private int touchedCount;
    private float[] inEarlier = new float[64];
    private float[] inLater = new float[64];
    private float[] ofEarlier = new float[64];
    private float[] similarity = new float[64];
    private int[] mostSimilar = new int[64];

    /** Resets the state and reserves space for an article. */
    void clear(int maxItems, int paragraphs) {
        entries = 0;
        latest = Buffers.zeroed(latest, maxItems);
        paragraphOf = Buffers.fit(paragraphOf, maxItems);
        earlier = Buffers.fit(earlier, maxItems);
        size = Buffers.zeroed(size, paragraphs);
        elsewhere = Buffers.zeroed(elsewhere, paragraphs);
        all = Buffers.zeroed(all, paragraphs);
        common = Buffers.zeroed(common, paragraphs);
        touched = Buffers.fit(touched, paragraphs);
        inEarlier = Buffers.fit(inEarlier, paragraphs);
        inLater = Buffers.zeroed(inLater, paragraphs);
        ofEarlier = Buffers.fit(ofEarlier, paragraphs);
        similarity = Buffers.fit(similarity, paragraphs);
        mostSimilar = Buffers.fit(mostSimilar, paragraphs);
    }

    /** Adds an item, unless it is a repeat or has no weight. Add paragraphs in order and {@link #end} each one. */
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

    /** Adds items of weight 1 that occur only once in the article. */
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

    /** Finishes a paragraph and finds the earlier one that overlaps it most. */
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

    /** Returns the largest fraction of a paragraph that appears in one earlier paragraph. */
    public float inEarlier(int paragraph) {
        return inEarlier[paragraph];
    }

    /** Returns the largest fraction of a paragraph that appears in one later paragraph. */
    public float inLater(int paragraph) {
        return inLater[paragraph];
    }

    /** Returns the largest fraction of an earlier paragraph that appears in this one. */
    public float ofEarlier(int paragraph) {
        return ofEarlier[paragraph];
    }

    /** Returns the fraction of a paragraph's items that appear in any other paragraph. */
    public float inAny(int paragraph) {
        return size[paragraph] == 0 ? 0 : (float) elsewhere[paragraph] / size[paragraph];
    }

    /** Returns the earlier paragraph that overlaps this one most, or -1. */
    public int mostSimilar(int paragraph) {
        return mostSimilar[paragraph];
    }

    /** Returns the weighted Jaccard similarity to the {@link #mostSimilar} paragraph. */
    public float similarity(int paragraph) {
        return similarity[paragraph];
    }
}
