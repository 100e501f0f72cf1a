package org.parasift.classify.internal.parts.unrelated;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;

/**
 * What a user's labels add to the log-odds that a paragraph is out of place: a linear function of its subwords and of the
 * sum of their pretrained vectors. Immutable and thread-safe.
 */
public final class UnrelatedTuning {
    /** Names the part of a change that an explanation does not attribute to words. */
    public static final String FEATURE = "fine-tuning";

    /** This quantile is in the story even if half of the paragraphs are spam. */
    private static final double STORY_QUANTILE = 0.3;

    /** Rows of the vocabulary, in ascending order. */
    private final int[] subwords;

    /** Finds a row in {@link #subwords} by its {@link #key}. */
    private final KeyTable index;

    private final float[] weights;
    private final float[] direction;

    /**
     * Creates a correction.
     *
     * @param bySubword a weight for some rows of the vocabulary
     * @param direction a weight for each dimension of the vectors
     */
    public UnrelatedTuning(SortedMap<Integer, Float> bySubword, float[] direction) {
        this.subwords = bySubword.keySet().stream().mapToInt(Integer::intValue).toArray();
        this.index = KeyTable.of(
                Arrays.stream(subwords).mapToLong(UnrelatedTuning::key).toArray());
        this.weights = new float[subwords.length];
        this.direction = direction.clone();
        for (int i = 0; i < subwords.length; i++) {
            weights[i] = bySubword.getOrDefault(subwords[i], 0f);
            ContentWeights.requireBounded(weights[i]);
        }
        for (float weight : direction) {
            ContentWeights.requireBounded(weight);
        }
    }

    /** Returns whether the weights fit a vocabulary and its vectors. */
    public boolean matches(SubwordVectors vectors) {
        return direction.length == vectors.size()
                && Arrays.stream(subwords)
                        .allMatch(row -> row >= 0 && row < vectors.weights().size());
    }

    /** Returns the sum of this correction and another one for the same vocabulary. */
    public UnrelatedTuning plus(UnrelatedTuning other) {
        SortedMap<Integer, Float> bySubword = bySubword();
        other.bySubword().forEach((row, weight) -> bySubword.merge(row, weight, Float::sum));
        float[] sum = direction.clone();
        for (int d = 0; d < sum.length; d++) {
            sum[d] += other.direction[d];
        }
        return new UnrelatedTuning(bySubword, sum);
    }

    private SortedMap<Integer, Float> bySubword() {
        SortedMap<Integer, Float> map = new TreeMap<>();
        IntStream.range(0, subwords.length).forEach(i -> map.put(subwords[i], weights[i]));
        return map;
    }

    /**
     * Returns the change for each paragraph of a story. An increase counts only as far as it exceeds that of the story
     * itself, so labelling sport as spam does not empty an article on sport.
     */
    public double[] changes(AnalyzedPage page, int[] story, ParagraphWords words) {
        double[] changes = new double[story.length];
        for (int i = 0; i < story.length; i++) {
            words.read(page, story[i], story[i]);
            changes[i] = score(words);
        }
        double[] sorted = changes.clone();
        Arrays.sort(sorted);
        double shared = story.length == 0 ? 0 : Math.max(0, sorted[(int) (STORY_QUANTILE * (story.length - 1))]);
        Arrays.setAll(
                changes, i -> Regression.fixedPoint(changes[i] > 0 ? Math.max(0, changes[i] - shared) : changes[i]));
        return changes;
    }

    /** Returns the function's value for the paragraph that was read last. */
    public double score(ParagraphWords words) {
        double sum = along(words.vectorSum(0, words.size()));
        for (int i = 0; i < words.size(); i++) {
            sum += weight(words.row(i));
        }
        return sum / words.norm();
    }

    /** Adds each word's part of a change to the terms of an explanation, and the rest as a term of its own. */
    public void explain(double change, ParagraphWords words, char[] chars, Map<String, Double> terms) {
        double rest = change;
        for (int i = 0; i < words.size(); i++) {
            double weight = along(words.vectorSum(i, i + 1)) + weight(words.row(i));
            double term = Regression.fixedPoint(weight / words.norm());
            terms.merge(words.feature(i, chars), term, Double::sum);
            rest -= term;
        }
        terms.put(FEATURE, rest);
    }

    private double along(float[] vector) {
        double sum = 0;
        for (int d = 0; d < direction.length; d++) {
            sum += direction[d] * vector[d];
        }
        return sum;
    }

    private float weight(int row) {
        int found = index.row(key(row));
        return found < 0 ? 0 : weights[found];
    }

    private static long key(int row) {
        return FeatureKeys.mix(0, row);
    }

    public void write(ModelWriter to) throws IOException {
        to.writeMap(bySubword(), to::writeInt, to::writeFloat);
        to.writeInt(direction.length);
        to.writeEach(direction.length, d -> to.writeFloat(direction[d]));
    }

    public static UnrelatedTuning read(ModelReader from) {
        SortedMap<Integer, Float> bySubword = from.readMap(
                Integer.BYTES + Float.BYTES,
                "fine-tuned subwords",
                () -> from.readInt("subword"),
                () -> from.readFloats(1, "subword weight")[0]);
        return new UnrelatedTuning(
                bySubword, from.readFloats(from.readCount(Float.BYTES, "dimensions"), "vector weights"));
    }
}
