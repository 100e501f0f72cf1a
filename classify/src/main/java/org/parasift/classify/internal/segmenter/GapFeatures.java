package org.parasift.classify.internal.segmenter;

import static org.parasift.features.hash.FeatureKeys.mix;

import org.parasift.features.hash.FeatureKeys;

/**
 * Describes the gap before a word by the three words on each side, their shapes, the spacing, and how the current sentence
 * began. The keys are part of the model format.
 */
public final class GapFeatures {
    /** The number of features of every gap. */
    public static final int COUNT = 22;

    /** The number of features that a {@link GapScreen} reads. */
    static final int SCREENED = 4;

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

        keys[0] = key(0, before, 0);
        keys[1] = key(1, after, 0);
        keys[2] = key(2, twoBefore, 0);
        keys[3] = key(3, twoAfter, 0);
        keys[4] = key(4, before, after);
        keys[5] = key(5, twoBefore, words.hash(word - 3));
        keys[6] = key(6, twoAfter, words.hash(word + 2));
        keys[7] = key(7, words.hash(word - 2), shapeBefore);
        keys[8] = key(8, words.hash(word + 1), shapeAfter);

        keys[9] = key(9, shapes, spaces);
        keys[10] = key(10, twoShapesBefore, mix(shapeAfter, words.shape(word + 1) * 3));
        keys[11] = key(11, shapeBefore + spaces, after);
        keys[12] = key(12, before, shapeAfter + spaces);
        keys[13] = key(13, mix(twoShapesBefore, words.shape(word - 3)), after);
        keys[14] = key(14, shapes, mix(words.shape(word + 1), words.shape(word + 2) * 3));
        keys[15] = key(15, words.hash(word + 2), 0);
        keys[16] = key(16, words.hash(word + 3), 0);

        keys[17] = key(17, shapes, length);
        keys[18] = key(18, words.hash(opening), words.endsSentence(word - 1) ? 1 : 0);
        keys[19] = key(19, words.hash(opening), words.hash(opening + 1));

        long spacing = 3L * words.unusualSpacing() + spaces;
        keys[20] = key(20, spacing, words.endsSentence(word - 1) ? 1 : 0);
        keys[21] = key(21, spacing, shapes);
        for (int i = 0; otherLanguage && i < COUNT; i++) {
            keys[i] = mix(keys[i], SEED);
        }
    }

    /** Writes the English {@link #keys} that say most about whether boilerplate starts at a gap. */
    static void openingKeys(Words words, int word, long[] keys) {
        long after = words.hash(word);
        keys[0] = key(0, words.hash(word - 1), 0);
        keys[1] = key(1, after, 0);
        keys[2] = key(3, mix(words.hash(word + 1), ~after * 3), 0);
        keys[3] = key(8, words.hash(word + 1), words.shape(word));
    }

    /** Writes those that say most about whether it ends there. */
    static void closingKeys(Words words, int word, long[] keys) {
        int opening = words.sentenceStart(word - 1);
        keys[0] = key(0, words.hash(word - 1), 0);
        keys[1] = key(1, words.hash(word), 0);
        keys[2] = key(18, words.hash(opening), words.endsSentence(word - 1) ? 1 : 0);
        keys[3] = key(19, words.hash(opening), words.hash(opening + 1));
    }

    private static long key(int feature, long first, long second) {
        return mix(mix(SEED + feature * 0x1_0000_0001L, first), second);
    }
}
