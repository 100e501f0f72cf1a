package org.parasift.features.internal.network;

import static org.parasift.features.hash.FeatureKeys.mix;

import java.util.Arrays;
import org.parasift.features.Subwords;
import org.parasift.features.text.Chars;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokens;

/** What one unit is about, for comparing it with the others. Reusable. */
final class Content implements Subwords.Sink {
    /** The length from which a unit counts as prose. */
    static final int PROSE = 100;

    private static final int MAX_TOKENS = 160;
    private static final int MAX_WORDS = 64;
    private static final int MAX_TRIGRAMS = 48;

    /** Subwords with shorter vectors are mostly function words, and are skipped. */
    private static final float MIN_WEIGHT = 0.6f;

    /** The weight of a word without a vector, which is usually a name. */
    private static final float RARE_WORD = 4;

    private final SubwordVectors vectors;
    private final Vocabulary vocabulary;

    /** The sum of the vectors of the subwords, with length 1. */
    final float[] vector;

    final long[] stems = new long[MAX_WORDS];
    /** The numbers that {@link SharedWords} gives the stems. */
    final int[] stemNumbers = new int[MAX_WORDS];

    final float[] weights = new float[MAX_WORDS];
    final boolean[] isName = new boolean[MAX_WORDS];
    final long[] trigrams = new long[MAX_TRIGRAMS];
    int words;
    int trigramCount;
    int length;

    /** Equal for units with the same words and punctuation, apart from full stops. */
    long identity;

    private char[] chars = {};
    private int lastStart;

    /** Looks up vectors for all contents of one thread. */
    static final class Vocabulary {
        private final SubwordVectors vectors;
        private final Subwords subwords;
        private final RowSum sum;

        /** An array of each length, because a table looks up whole arrays. */
        private final long[][] keys = new long[MAX_TOKENS + 1][];

        private final long[] rows = new long[MAX_TOKENS];

        Vocabulary(SubwordVectors vectors) {
            this.vectors = vectors;
            this.subwords = new Subwords(vectors.weights().table(), true);
            this.sum = new RowSum(vectors.vectors());
        }

        /** Returns the row of each of the first tokens, or -1. One call is faster than one per token. */
        private long[] rows(Tokens tokens, int count) {
            if (keys[count] == null) {
                keys[count] = new long[count];
            }
            for (int t = 0; t < count; t++) {
                keys[count][t] = tokens.hash(t);
            }
            vectors.weights().table().rows(keys[count], rows);
            return rows;
        }
    }

    Content(Vocabulary vocabulary) {
        this.vocabulary = vocabulary;
        this.vectors = vocabulary.vectors;
        this.vector = new float[vectors.size()];
    }

    /** Reads a unit. Unless {@code splitsWords}, a word without a vector of its own is not split into subwords. */
    void read(Symbols symbols, boolean splitsWords) {
        chars = symbols.chars;
        length = symbols.length;
        words = 0;
        lastStart = -1;
        Tokens tokens = symbols.tokens;
        int count = Math.min(tokens.size(), MAX_TOKENS);
        if (splitsWords) {
            vocabulary.subwords.split(chars, tokens, 0, count, this);
        } else {
            readWholeWords(tokens, count);
        }
        if (words == 0) { // a script without pretrained vectors
            for (int t = 0; t < Math.min(count, MAX_WORDS); t++) {
                addWord(tokens.start(t), tokens.end(t), 1);
            }
        }
        Arrays.fill(vector, 0);
        vocabulary.sum.moveTo(vector, 0, 1);
        Cosines.normalize(vector);
        readSequence(symbols);
    }

    private void readWholeWords(Tokens tokens, int count) {
        long[] rows = vocabulary.rows(tokens, count);
        for (int t = 0; t < count; t++) {
            if (rows[t] >= 0) {
                accept((int) rows[t], tokens.start(t), tokens.end(t));
            } else if (tokens.kind(t) != TokenKind.NUMBER && words < MAX_WORDS) {
                addWord(tokens.start(t), tokens.end(t), RARE_WORD);
            }
        }
    }

    @Override
    public void accept(int row, int start, int end) {
        float weight = vectors.weights().weight(row);
        if (weight < MIN_WEIGHT) {
            return;
        }
        if (start == lastStart) {
            weights[words - 1] += weight * weight;
            vocabulary.sum.add(row);
        } else if (words < MAX_WORDS) {
            addWord(start, end, weight * weight);
            vocabulary.sum.add(row);
        }
    }

    private void addWord(int start, int end, float weight) {
        stems[words] = Symbols.stem(chars, start, end);
        weights[words] = weight;
        isName[words] = words > 0 && Chars.isUpper(chars[start]);
        words++;
        lastStart = start;
    }

    private void readSequence(Symbols symbols) {
        identity = 0;
        for (int i = 0; i < symbols.size; i++) {
            // The key of a number is only its pattern, but rows of a table differ by their digits.
            for (int at = symbols.starts[i]; symbols.shapes[i] == Symbols.NUMBER && at < symbols.ends[i]; at++) {
                identity = mix(identity, chars[at]);
            }
            identity = symbols.shapes[i] == '.' ? identity : mix(identity, symbols.keys[i]);
        }
        trigramCount = Math.max(0, Math.min(MAX_TRIGRAMS, symbols.size - 2));
        for (int i = 0; i < trigramCount; i++) {
            trigrams[i] = mix(mix(mix(1, symbols.keys[i]), symbols.keys[i + 1]), symbols.keys[i + 2]);
        }
    }

    boolean isProse() {
        return length >= PROSE;
    }
}
