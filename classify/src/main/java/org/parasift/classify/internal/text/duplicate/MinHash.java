package org.parasift.classify.internal.text.duplicate;

import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.features.internal.pool.ScratchPool;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * The MinHash signature of a text's word 5-grams. Immutable.
 *
 * <p>Each of 128 hash functions selects the 5-gram with its smallest value. Two texts select the same one with a
 * probability equal to their Jaccard similarity. The signature keeps one byte per function, and eight bytes form a band.
 */
public final class MinHash {
    static final int BANDS = 16;

    private static final int FUNCTIONS = BANDS * Long.BYTES;
    private static final int SHINGLE_WORDS = 5;
    private static final int MIN_WORDS = 10;

    /** Matters in scripts without spaces, where the tokenizer makes a word of each character. */
    private static final int MIN_LETTERS = 30;

    /** The hash functions. Multiplying by an odd number permutes the integers. */
    private static final int[] MULTIPLIERS =
            new Random(1).ints(FUNCTIONS).map(number -> number | 1).toArray();

    private static final ScratchPool<Tokens> WORDS = new ScratchPool<>(Tokens::new);

    private final long[] bands = new long[BANDS];

    private MinHash(int[] minima) {
        for (int i = 0; i < FUNCTIONS; i++) {
            int band = i / Long.BYTES;
            bands[band] = (bands[band] << Byte.SIZE) | (FeatureKeys.mix(i, minima[i]) & 0xFF);
        }
    }

    /** Returns the signature of a text, or empty if the text is too short to count as a copy. Thread-safe. */
    public static Optional<MinHash> of(String text) {
        return WORDS.use(words -> of(text, words));
    }

    private static Optional<MinHash> of(String text, Tokens words) {
        words.clear();
        String compared = ComparedText.of(text);
        Tokenizer.standard().tokenize(compared, 0, compared.length(), words);
        if (isTooShort(words)) {
            return Optional.empty();
        }
        int[] minima = new int[FUNCTIONS];
        Arrays.fill(minima, Integer.MAX_VALUE);
        for (int first = 0; first + SHINGLE_WORDS <= words.size(); first++) {
            lower(minima, shingle(words, first));
        }
        return Optional.of(new MinHash(minima));
    }

    private static boolean isTooShort(Tokens words) {
        int letters = 0;
        for (int i = 0; i < words.size() && letters < MIN_LETTERS; i++) {
            letters += words.end(i) - words.start(i);
        }
        return words.size() < MIN_WORDS || letters < MIN_LETTERS;
    }

    private static int shingle(Tokens words, int first) {
        long hash = 0;
        for (int i = 0; i < SHINGLE_WORDS; i++) {
            hash = FeatureKeys.mix(hash, words.hash(first + i));
        }
        return (int) hash;
    }

    private static void lower(int[] minima, int shingle) {
        for (int i = 0; i < FUNCTIONS; i++) {
            minima[i] = Math.min(minima[i], shingle * MULTIPLIERS[i]);
        }
    }

    /** Estimates the Jaccard similarity as the fraction of equal bytes. The standard error at 0.8 is 0.035. */
    double similarity(MinHash other) {
        int different = 0;
        for (int band = 0; band < BANDS; band++) {
            different += nonZeroBytes(bands[band] ^ other.bands[band]);
        }
        return 1 - (double) different / FUNCTIONS;
    }

    /** Folds the bits of each byte into its lowest one, and counts those. */
    private static int nonZeroBytes(long bytes) {
        long folded = bytes | (bytes >>> 4);
        folded |= folded >>> 2;
        folded |= folded >>> 1;
        return Long.bitCount(folded & 0x0101010101010101L);
    }

    long band(int index) {
        return bands[index];
    }

    /** Returns a hash of the whole signature. */
    long allBands() {
        long hash = 0;
        for (long band : bands) {
            hash = FeatureKeys.mix(hash, band);
        }
        return hash;
    }
}
