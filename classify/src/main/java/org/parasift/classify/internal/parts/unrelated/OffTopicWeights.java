package org.parasift.classify.internal.parts.unrelated;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.features.internal.network.SubwordVectors;

/**
 * A linear score of a paragraph's subwords, its word pairs and the log-odds of its topic. A positive score means that it is
 * off-topic. Immutable and thread-safe.
 */
public final class OffTopicWeights {
    /** The number of weights that the rows of {@link WordPairs} share. Stored models depend on it. */
    public static final int PAIR_ROWS = 1 << 15;

    /** Bounds the log-odds of the topic. */
    private static final double CERTAIN = 8;

    private final double bias;
    private final double topicWeight;
    private final SparseWeights subwords;
    private final SparseWeights pairs;

    private OffTopicWeights(double bias, double topicWeight, SparseWeights subwords, SparseWeights pairs) {
        ContentWeights.requireBounded(bias);
        ContentWeights.requireBounded(topicWeight);
        if (pairs.size() != PAIR_ROWS) {
            throw new IllegalArgumentException(pairs.size() + " weights of word pairs (expected " + PAIR_ROWS + ")");
        }
        this.bias = bias;
        this.topicWeight = topicWeight;
        this.subwords = subwords;
        this.pairs = pairs;
    }

    /** Quantizes a weight for each subword of the network's vocabulary, and for each {@link #pairRow}. */
    public static OffTopicWeights of(double bias, double topicWeight, float[] subwords, float[] pairs) {
        return new OffTopicWeights(bias, topicWeight, SparseWeights.of(subwords), SparseWeights.of(pairs));
    }

    /** Returns the index of a feature's weight. */
    public static int pairRow(WordPairs features, int feature) {
        return features.row(feature) % PAIR_ROWS;
    }

    boolean matches(SubwordVectors vectors) {
        return subwords.size() == vectors.weights().size();
    }

    /** Returns the score of the paragraph that was read last. */
    public double score(ParagraphWords words, WordPairs features, double topicProbability) {
        double sum = bias + topicTerm(topicProbability);
        for (int i = 0; i < words.size(); i++) {
            sum += term(words, i);
        }
        for (int i = 0; i < features.size(); i++) {
            sum += term(features, i);
        }
        return sum;
    }

    /** Returns the parts of the {@link #score} by feature name, without the bias. */
    public Map<String, Double> terms(ParagraphWords words, WordPairs features, double topicProbability, char[] chars) {
        Map<String, Double> terms = new LinkedHashMap<>();
        terms.put(Evidence.TOPIC_SCORE.feature, topicTerm(topicProbability));
        for (int i = 0; i < words.size(); i++) {
            terms.merge(words.feature(i, chars), term(words, i), Double::sum);
        }
        for (int i = 0; i < features.size(); i++) {
            terms.merge(features.name(i, chars), term(features, i), Double::sum);
        }
        return terms;
    }

    private double topicTerm(double probability) {
        return topicWeight * Math.clamp(StrictMath.log(probability / (1 - probability)), -CERTAIN, CERTAIN);
    }

    private double term(ParagraphWords words, int subword) {
        return subwords.get(words.row(subword)) / words.norm();
    }

    private double term(WordPairs features, int feature) {
        return pairs.get(pairRow(features, feature)) / features.norm();
    }

    void write(ModelWriter to) throws IOException {
        to.writeDouble(bias);
        to.writeDouble(topicWeight);
        subwords.write(to);
        pairs.write(to);
    }

    static OffTopicWeights read(ModelReader from) {
        return new OffTopicWeights(
                from.readDouble("off-topic bias"),
                from.readDouble("weight of the topic"),
                SparseWeights.read(from),
                SparseWeights.read(from));
    }
}
