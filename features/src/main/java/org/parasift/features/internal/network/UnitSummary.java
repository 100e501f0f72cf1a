package org.parasift.features.internal.network;

import static org.parasift.features.internal.hash.FeatureKeys.mix;

import java.util.Arrays;
import org.parasift.features.internal.text.ArticleEntries;
import org.parasift.features.internal.text.Chars;
import org.parasift.features.internal.text.WordEntries;
import org.parasift.features.internal.text.WordEntries.Field;
import org.parasift.features.internal.vectors.SubwordList;
import org.parasift.features.internal.vectors.SubwordSink;
import org.parasift.features.internal.vectors.Subwords;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokens;

/** What one unit is about, for comparing it with the others. Reusable. */
final class UnitSummary implements SubwordSink {
    /** The length from which a unit counts as prose. */
    static final int PROSE = 100;

    private static final int MAX_TOKENS = 160;
    private static final int MAX_WORDS = 64;
    private static final int MAX_TRIGRAMS = 48;

    /** Subwords with shorter vectors are mostly function words, and are skipped. */
    private static final float MIN_WEIGHT = 0.6f;

    /** The weight of a word without a vector, which is usually a name. */
    private static final float RARE_WORD = 4;

    /** In the entry of a word without a vector. */
    private static final long NO_VECTOR = 1;

    /** In the entry of a word below {@link #MIN_WEIGHT}. No other entry is negative. */
    private static final long FUNCTION_WORD = -1;

    private final SubwordVectors vectors;
    private final Subwords subwords;
    private final RowSum sum;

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

    /** Creates an empty summary. Those of one thread can share the last two arguments, which must be made from the vectors. */
    UnitSummary(SubwordVectors vectors, Subwords subwords, RowSum sum) {
        this.vectors = vectors;
        this.subwords = subwords;
        this.sum = sum;
        this.vector = new float[vectors.size()];
    }

    /** Reads a unit. Unless {@code splitsWords}, a word without a vector of its own is not split into subwords. */
    void read(Symbols symbols, boolean splitsWords) {
        chars = symbols.chars;
        length = symbols.length;
        words = 0;
        lastStart = -1;
        Tokens tokens = symbols.tokens;
        int first = symbols.firstToken;
        int end = Math.min(symbols.endToken, first + MAX_TOKENS);
        if (!splitsWords) {
            readWholeWords(symbols, end);
        } else if (symbols.article != null) {
            SubwordList found = symbols.subwords;
            subwords.split(symbols.article, Field.VECTOR_SUBWORDS, first, end, found);
            for (int i = 0; i < found.size(); i++) {
                accept(found.rows()[i], found.start(i), found.end(i));
            }
        } else {
            subwords.split(chars, tokens, first, end, this);
        }
        if (words == 0) { // a script without pretrained vectors
            for (int t = first; t < Math.min(end, first + MAX_WORDS); t++) {
                addWord(symbols.stem(t), tokens.start(t), 1);
            }
        }
        Arrays.fill(vector, 0);
        sum.moveTo(vector, 0, 1);
        Cosines.normalize(vector);
        readSequence(symbols);
    }

    private void readWholeWords(Symbols symbols, int end) {
        Tokens tokens = symbols.tokens;
        ArticleEntries article = symbols.article;
        if (article != null) {
            article.table().use(Field.VECTOR, vectors);
        }
        // The function words are sorted out first, because a branch on each word's weight would be mispredicted.
        for (int first = symbols.firstToken; first < end && words < MAX_WORDS; first += Long.SIZE) {
            long selected = 0;
            for (int t = Math.min(end, first + Long.SIZE) - 1; t >= first; t--) {
                long known = article == null ? rowAndWeight(tokens.hash(t)) : rowAndWeight(article, t);
                selected = selected << 1 | ~known >>> 63;
            }
            for (; selected != 0 && words < MAX_WORDS; selected &= selected - 1) {
                int t = first + Long.numberOfTrailingZeros(selected);
                addWholeWord(symbols, t, article == null ? rowAndWeight(tokens.hash(t)) : rowAndWeight(article, t));
            }
        }
    }

    private void addWholeWord(Symbols symbols, int token, long known) {
        if (known != NO_VECTOR) {
            float weight = Float.intBitsToFloat((int) known);
            addWord(symbols.stem(token), symbols.tokens.start(token), weight * weight);
            sum.add((int) (known >>> Integer.SIZE) - 1);
        } else if (symbols.tokens.kind(token) != TokenKind.NUMBER) {
            addWord(symbols.stem(token), symbols.tokens.start(token), RARE_WORD);
        }
    }

    private long rowAndWeight(ArticleEntries article, int token) {
        long known = article.get(token, Field.VECTOR);
        return known != WordEntries.UNKNOWN
                ? known
                : article.set(
                        token,
                        Field.VECTOR,
                        rowAndWeight(article.text().tokens().hash(token)));
    }

    /** Returns a word's row plus 1 in the high half and its weight in the low half, unless a constant applies. */
    private long rowAndWeight(long hash) {
        int row = vectors.weights().table().row(hash);
        if (row >= 0 && vectors.weights().weight(row) < MIN_WEIGHT) {
            return FUNCTION_WORD;
        }
        int weight = Float.floatToRawIntBits(vectors.weights().weight(row));
        return row < 0 ? NO_VECTOR : (row + 1L) << Integer.SIZE | Integer.toUnsignedLong(weight);
    }

    @Override
    public void accept(int row, int start, int end) {
        float weight = vectors.weights().weight(row);
        if (weight < MIN_WEIGHT) {
            return;
        }
        if (start == lastStart) {
            weights[words - 1] += weight * weight;
            sum.add(row);
        } else if (words < MAX_WORDS) {
            addWord(Symbols.stem(chars, start, end), start, weight * weight);
            sum.add(row);
        }
    }

    private void addWord(long stem, int start, float weight) {
        stems[words] = stem;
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
        trigramCount = Math.clamp(symbols.size - 2, 0, MAX_TRIGRAMS);
        for (int i = 0; i < trigramCount; i++) {
            trigrams[i] = mix(mix(mix(1, symbols.keys[i]), symbols.keys[i + 1]), symbols.keys[i + 2]);
        }
    }

    boolean isProse() {
        return length >= PROSE;
    }
}
