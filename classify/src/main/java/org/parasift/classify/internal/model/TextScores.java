package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.WeightSections;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.math.weights.WeightChanges;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.learned.TextScorer;
import org.parasift.features.internal.sparse.FeatureBuffer;

/**
 * Computes several linear scores of a paragraph's words, which trees use as dense features. Immutable and thread-safe.
 */
public final class TextScores implements TextScorer {
    private final List<String> names;
    private final LinearWeights weights;

    TextScores(List<String> names, LinearWeights weights) {
        this.names = List.copyOf(names);
        this.weights = weights;
        if (names.size() != weights.outputs()) {
            throw new IllegalArgumentException(names + " for " + weights.outputs() + " text scores");
        }
    }

    /**
     * Creates scores of the form {@code bias + sum of value * weight}. Weights are stored in single precision.
     *
     * @param names the names of the scores
     * @param bias one bias per score
     * @param keys distinct feature keys, in any order
     * @param weights one row per key, with one weight per score
     * @return the scores
     */
    public static TextScores of(List<String> names, double[] bias, long[] keys, double[] weights) {
        return new TextScores(names, LinearWeights.sorted(bias, keys, weights));
    }

    /**
     * Keeps the highest-weighted features and quantizes their weights to 8 bits.
     *
     * @param mostFeatures the maximum number of features
     * @return the smaller scores
     */
    public TextScores compact(int mostFeatures) {
        return new TextScores(names, WeightChanges.compact(weights, mostFeatures));
    }

    @Override
    public List<String> names() {
        return names;
    }

    @Override
    public void score(FeatureBuffer bag, double[] into) {
        weights.score(bag, into);
    }

    @Override
    public Optional<KeyTable> table() {
        return Optional.of(weights.table());
    }

    public LinearWeights weights() {
        return weights;
    }

    public static void write(TextScorer scorer, ModelWriter to) throws IOException {
        if (!(scorer instanceof TextScores scores)) {
            throw new IllegalArgumentException("only TextScores can be written, not " + scorer.getClass());
        }
        to.writeTexts(scores.names());
        WeightSections.writeWeights(scores.weights(), Optional.empty(), false, to);
    }

    public static TextScorer read(ModelReader from) {
        return new TextScores(from.readTexts("names"), WeightSections.readWeights(from, Optional.empty()));
    }
}
