package org.parasift.train.internal.finetune;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.parts.singletext.SingleTextModel;
import org.parasift.classify.internal.parts.singletext.SingleTextModel.Input;
import org.parasift.classify.internal.parts.singletext.SingleTextRow;
import org.parasift.classify.internal.parts.unrelated.UnrelatedTuning;
import org.parasift.train.internal.fit.KeyNumbers;
import org.parasift.train.internal.fit.SparseRow;

/**
 * Maps the features of single texts to the columns of a matrix, and its weights back. The columns are the inputs, the words
 * and word pairs, and then the vectors and subwords.
 *
 * <p>Words are weighted by their inverse document frequency, so that a text's words have a length of about 1, as in a model
 * from scratch. These factors become part of the weights, because a {@link SingleTextModel} has no place for them.
 */
final class SingleTextColumns {

    // The scales of the other features, relative to words. A larger scale regularizes less.
    private static final double SCORE_SCALE = 0.05;
    private static final double SHAPE_SCALE = 0.5;
    private static final double VECTOR_SCALE = 1;
    private static final double SUBWORD_SCALE = 1;

    private static final List<Input> INPUTS = List.of(Input.values());
    private static final int FIRST_WORD = INPUTS.size();

    /** Stands for a word that has no column. */
    private static final int NONE = -1;

    /** The key of each word that has a column, by number. */
    private final long[] keys;

    /** The factor of each word's values, by number. */
    private final double[] factors;

    private final SubwordColumns subwords;
    private final List<SparseRow> rows;

    /** Converts some texts. Only the words and pairs that a model may store get a column. */
    SingleTextColumns(List<SingleTextRow> texts, LongPredicate mayStore, int dimensions) {
        KeyNumbers numbers = new KeyNumbers();
        int[][] words = texts.stream()
                .map(text -> Arrays.stream(text.keys())
                        .mapToInt(key -> mayStore.test(key) ? numbers.number(key) : NONE)
                        .toArray())
                .toArray(int[][]::new);
        this.keys = new long[numbers.size()];
        for (long key : numbers.sorted()) {
            keys[numbers.number(key)] = key;
        }
        this.factors = withUnitLength(idf(words, keys.length), texts, words);
        this.subwords = new SubwordColumns(FIRST_WORD + keys.length, dimensions, VECTOR_SCALE, SUBWORD_SCALE);
        this.rows = IntStream.range(0, words.length)
                .mapToObj(t -> row(texts.get(t), words[t]))
                .toList();
    }

    private static double[] idf(int[][] words, int size) {
        int[] texts = new int[size];
        Arrays.stream(words)
                .flatMapToInt(Arrays::stream)
                .filter(word -> word != NONE)
                .forEach(word -> texts[word]++);
        return Arrays.stream(texts)
                .mapToDouble(count -> 1 + StrictMath.log((1.0 + words.length) / (1 + count)))
                .toArray();
    }

    /** Scales factors so that the mean squared length of the texts' words is 1. */
    private static double[] withUnitLength(double[] factors, List<SingleTextRow> texts, int[][] words) {
        double squares = 0;
        for (int t = 0; t < words.length; t++) {
            for (int i = 0; i < words[t].length; i++) {
                double value = words[t][i] == NONE
                        ? 0
                        : factors[words[t][i]] * texts.get(t).values()[i];
                squares += value * value;
            }
        }
        double length = Math.sqrt(squares / words.length);
        return Arrays.stream(factors).map(factor -> factor / length).toArray();
    }

    private SparseRow row(SingleTextRow text, int[] words) {
        SparseRow row = new SparseRow();
        for (int i = 0; i < INPUTS.size(); i++) {
            row.put(i, scale(INPUTS.get(i)) * text.inputs()[i]);
        }
        for (int i = 0; i < words.length; i++) {
            if (words[i] != NONE) {
                row.put(FIRST_WORD + words[i], factors[words[i]] * text.values()[i]);
            }
        }
        subwords.put(text.subwords(), row);
        return row;
    }

    private static double scale(Input input) {
        return switch (input) {
            case MODEL_SCORE, NETWORK_SCORE -> SCORE_SCALE;
            case LENGTH, ENDS_SENTENCE -> SHAPE_SCALE;
        };
    }

    /** Returns the values of the text with an index. */
    SparseRow row(int text) {
        return rows.get(text);
    }

    int size() {
        return subwords.end();
    }

    /** Converts the weights of all columns to those of the inputs. The model's score gets a further weight. */
    List<Double> inputs(double[] weights, double ofModelScore) {
        return IntStream.range(0, INPUTS.size())
                .mapToObj(i ->
                        scale(INPUTS.get(i)) * weights[i] + (INPUTS.get(i) == Input.MODEL_SCORE ? ofModelScore : 0))
                .toList();
    }

    /** Converts the weights of all columns to those of the words, and leaves out zeros. */
    LinearWeights words(double[] weights, double intercept) {
        int[] used = IntStream.range(0, keys.length)
                .filter(word -> weights[FIRST_WORD + word] != 0)
                .toArray();
        return LinearWeights.sorted(
                new double[] {intercept},
                Arrays.stream(used).mapToLong(word -> keys[word]).toArray(),
                i -> factors[used[i]] * weights[FIRST_WORD + used[i]]);
    }

    /** Converts the weights of all columns to those of the vectors and subwords. */
    UnrelatedTuning subwords(double[] weights) {
        return subwords.tuning(weights);
    }
}
