package org.parasift.classify.internal.parts.segmenter;

import static org.parasift.features.internal.hash.FeatureKeys.mix;

import org.parasift.features.internal.hash.FeatureKeys;

/**
 * Describes the gap before a word by the three words on each side, their shapes, the spacing, and how the current sentence
 * began. The keys are part of the model format.
 */
public final class GapFeatures {
    /** The number of features of every gap. */
    public static final int COUNT = 22;

    /** Longer sentences count as this many words. */
    private static final int LONGEST_SENTENCE = 30;

    private static final long SEED = FeatureKeys.of("gap:");

    private GapFeatures() {}

    /** Writes the keys of the gap before a word other than the first. Languages other than English share a set of their own. */
    public static void keys(Words words, int word, boolean otherLanguage, long[] keys) {
        long before = words.hash(word - 1);
        long after = words.hash(word);
        long shapeBefore = words.shape(word - 1);
        long shapeAfter = words.shape(word);
        long twoBefore = mix(words.hash(word - 2), ~before * 3);
        long twoAfter = mix(words.hash(word + 1), ~after * 3);
        long twoShapesBefore = mix(words.shape(word - 2), ~shapeBefore * 3);
        long shapes = mix(shapeBefore, ~shapeAfter * 3);
        long spaces = words.spacesBefore(word);
        int opening = words.sentenceStart(word - 1);
        long length = Math.min(word - opening, LONGEST_SENTENCE) / 3;

        keys[0] = wordBefore(before);
        keys[1] = wordAfter(after);
        keys[2] = key(2, twoBefore, 0);
        keys[3] = twoAfter(after, words.hash(word + 1));
        keys[4] = key(4, before, after);
        keys[5] = key(5, twoBefore, words.hash(word - 3));
        keys[6] = key(6, twoAfter, words.hash(word + 2));
        keys[7] = key(7, words.hash(word - 2), shapeBefore);
        keys[8] = secondAfter(words.hash(word + 1), shapeAfter);

        keys[9] = key(9, shapes, spaces);
        keys[10] = key(10, twoShapesBefore, mix(shapeAfter, words.shape(word + 1) * 3));
        keys[11] = key(11, shapeBefore + spaces, after);
        keys[12] = key(12, before, shapeAfter + spaces);
        keys[13] = key(13, mix(twoShapesBefore, words.shape(word - 3)), after);
        keys[14] = key(14, shapes, mix(words.shape(word + 1), words.shape(word + 2) * 3));
        keys[15] = key(15, words.hash(word + 2), 0);
        keys[16] = key(16, words.hash(word + 3), 0);

        keys[17] = key(17, shapes, length);
        keys[18] = opening(words.hash(opening), words.endsSentence(word - 1));
        keys[19] = twoOpening(words.hash(opening), words.hash(opening + 1));

        long spacing = 3L * words.unusualSpacing() + spaces;
        keys[20] = key(20, spacing, words.endsSentence(word - 1) ? 1 : 0);
        keys[21] = key(21, spacing, shapes);
        for (int i = 0; otherLanguage && i < COUNT; i++) {
            keys[i] = mix(keys[i], SEED);
        }
    }

    // The keys that a GapScreen reads too, from the hashes of words.

    static long wordBefore(long word) {
        return key(0, word, 0);
    }

    static long wordAfter(long word) {
        return key(1, word, 0);
    }

    static long twoAfter(long first, long second) {
        return key(3, mix(second, ~first * 3), 0);
    }

    static long secondAfter(long word, long shape) {
        return key(8, word, shape);
    }

    static long opening(long word, boolean isComplete) {
        return key(18, word, isComplete ? 1 : 0);
    }

    static long twoOpening(long first, long second) {
        return key(19, first, second);
    }

    private static long key(int feature, long first, long second) {
        return mix(mix(SEED + feature * 0x1_0000_0001L, first), second);
    }
}
