package org.parasift.features.internal.cohesion;

import org.parasift.features.internal.text.Buffers;
import org.parasift.features.internal.text.ContentWords;

/**
 * Compares each paragraph with the paragraphs known to be the story. On a whole page most text is boilerplate, so
 * overlap with the page says little, but the story's headline shares rare words with the story and a teaser does not.
 * Reusable and not thread-safe.
 */
public final class StoryCohesion {
    private int[] stories = new int[512];

    /**
     * Compares the paragraphs of an article.
     *
     * @param story whether each paragraph is confidently part of the story
     * @param shares receives the idf-weighted fraction of each paragraph's words that other story paragraphs contain
     * @param missing receives the total idf of each paragraph's remaining words
     */
    public void find(ContentWords content, int paragraphs, boolean[] story, float[] shares, float[] missing) {
        stories = Buffers.zeroed(stories, content.size());
        for (int p = 0; p < paragraphs; p++) {
            for (int i = content.first(p); story[p] && i < content.end(p); i++) {
                stories[content.word(i)]++;
            }
        }
        for (int p = 0; p < paragraphs; p++) {
            int own = story[p] ? 1 : 0;
            double all = 0;
            double shared = 0;
            for (int i = content.first(p); i < content.end(p); i++) {
                float idf = content.idf(content.word(i));
                all += idf;
                shared += stories[content.word(i)] > own ? idf : 0;
            }
            shares[p] = LexicalCohesion.share(shared, all);
            missing[p] = (float) (all - shared);
        }
    }
}
