package org.parasift.classify.internal.parts.unrelated;

import org.parasift.classify.internal.text.OneWayHash;
import org.parasift.features.internal.hash.FeatureKeys;

/**
 * Hashes a paragraph so that its close variants are found, although no hash stands for a word or a word pair. Each hash covers all
 * of its words, in order, except for a <i>gap</i> of up to two at one place. Two texts share a hash if they differ only in their
 * gaps: "one [Cairo] two" and "one [New York] two". Stored models depend on it. Reusable; owned by one thread.
 */
final class RowHashes {
    /** The most words in a gap, which is enough for a name. */
    static final int MAX_GAP = 2;

    private static final long COPY = FeatureKeys.of("copy");
    private static final long EDGE = FeatureKeys.of("edge");

    private final OneWayHash hash = new OneWayHash();
    private final long[] words = new long[WordPairs.MAX_ITEMS];

    // The keys of the words before each place, and of those from it on.
    private final long[] before = new long[WordPairs.MAX_ITEMS + 1];
    private final long[] after = new long[WordPairs.MAX_ITEMS + 1];

    private long withMarks;
    private int items;
    private int size;

    /** Takes the paragraph that was read last. */
    void read(WordPairs paragraph) {
        items = paragraph.items();
        size = 0;
        withMarks = EDGE;
        for (int item = 0; item < items; item++) {
            withMarks = FeatureKeys.mix(withMarks, paragraph.key(item));
            if (paragraph.isWord(item)) {
                words[size++] = paragraph.key(item);
            }
        }
        before[0] = EDGE;
        after[size] = EDGE;
        for (int i = 0; i < size; i++) {
            before[i + 1] = FeatureKeys.mix(before[i], words[i]);
            after[size - 1 - i] = FeatureKeys.mix(after[size - i], words[size - 1 - i]);
        }
    }

    /** Returns the number of words and punctuation marks. */
    int items() {
        return items;
    }

    int words() {
        return size;
    }

    /** Returns the hash of all words and punctuation marks. */
    long ofCopy() {
        return hash.of(COPY, withMarks);
    }

    /** Returns the hash of the words outside a gap. Its place is from 0 to {@code words() - gap}, inclusive. */
    long without(int gap, int place) {
        return hash.of(before[place], after[place + gap]);
    }
}
