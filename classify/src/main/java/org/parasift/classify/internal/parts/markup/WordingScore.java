package org.parasift.classify.internal.parts.markup;

import java.util.Arrays;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.features.internal.hash.FeatureKeys;

/**
 * Scores the wording of a line in any script with a linear model over character n-grams. Unlike the {@code chars}
 * feature family, the n-grams cross word boundaries and include punctuation, which identifies credits such as
 * <i>(责任编辑：王明)</i>. Their keys are part of the model format. Immutable and thread-safe.
 *
 * @param weights one column, the log-odds of boilerplate
 */
public record WordingScore(LinearWeights weights) {
    /** Only the start and the end of a long line are read. */
    private static final int HEAD = 100;

    private static final int TAIL = 60;
    private static final int MAX_ORDER = 4;
    private static final long SEED = FeatureKeys.of("wording:");

    /** The end of the Cyrillic block. The case mappings of some later scripts differ between JDK versions. */
    private static final char END_OF_CASED = 0x530;

    public WordingScore {
        if (weights.outputs() != 1) {
            throw new IllegalArgumentException("wording score with " + weights.outputs() + " outputs (expected 1)");
        }
    }

    /** Returns the log-odds that a line is boilerplate. Each n-gram counts 1 / sqrt(number of n-grams). */
    double of(String line) {
        long[] keys = keys(line);
        double sum = 0;
        for (long key : keys) {
            sum += weights.weightOf(key, 0);
        }
        return weights.biases()[0] + sum / Math.sqrt(keys.length);
    }

    /** Returns the keys of a line's n-grams, with repetitions. There is always at least one. */
    public static long[] keys(String line) {
        char[] chars = excerpt(line);
        long[] keys = new long[MAX_ORDER * chars.length];
        int count = 0;
        for (int start = 0; start < chars.length; start++) {
            long key = SEED;
            for (int i = start; i < Math.min(chars.length, start + MAX_ORDER); i++) {
                key = FeatureKeys.mix(key, chars[i]);
                keys[count++] = key;
            }
        }
        return Arrays.copyOf(keys, count);
    }

    /** Returns the line between two line feeds, in lower case and with every digit replaced by 0. */
    private static char[] excerpt(String line) {
        String shortened = line.length() <= HEAD + TAIL
                ? line
                : line.substring(0, HEAD) + ' ' + line.substring(line.length() - TAIL);
        char[] chars = ('\n' + shortened + '\n').toCharArray();
        for (int i = 0; i < chars.length; i++) {
            if (Character.isDigit(chars[i])) {
                chars[i] = '0';
            } else if (chars[i] < END_OF_CASED) {
                chars[i] = Character.toLowerCase(chars[i]);
            }
        }
        return chars;
    }
}
