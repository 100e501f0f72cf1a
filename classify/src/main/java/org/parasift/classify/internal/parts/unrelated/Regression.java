package org.parasift.classify.internal.parts.unrelated;

import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.math.tree.TreeNodes;

/** A logistic regression from {@link Inputs} to the log-odds of spam. Immutable and thread-safe. */
public final class Regression {
    /** Bounds scores and terms, which must fit the fixed-point format that keeps explanations exact. */
    private static final double LIMIT = 1000;

    private final double bias;
    private final double[] weights;

    /** The mean of each input in training, so that a term shows how a paragraph differs from a typical one. */
    private final double[] means;

    /** Creates a regression on centred inputs, given a weight and a mean for each {@link Evidence}. */
    public Regression(double bias, double[] weights, double[] means) {
        ContentWeights.requireBounded(bias);
        for (int i = 0; i < Evidence.ALL.size(); i++) {
            ContentWeights.requireBounded(weights[i]);
            ContentWeights.requireBounded(means[i]);
        }
        this.bias = bias;
        this.weights = weights.clone();
        this.means = means.clone();
    }

    /** Returns a copy that adds an offset to every score. */
    public Regression plus(double offset) {
        return new Regression(bias + offset, weights, means);
    }

    public double score(Inputs inputs) {
        double sum = bias;
        for (int i = 0; i < weights.length; i++) {
            sum += term(Evidence.ALL.get(i), inputs);
        }
        return fixedPoint(sum);
    }

    private double term(Evidence input, Inputs inputs) {
        return weights[input.ordinal()] * (inputs.get(input) - means[input.ordinal()]);
    }

    /** Splits a content or wording score into words. */
    public interface WordTerms {
        /** Adds each word's part of an input, multiplied by the input's weight, to the terms. */
        void add(Evidence input, double weight, Map<String, Double> terms);
    }

    /** Returns the bias, the words and the groups of other inputs by feature name. They sum exactly to the score. */
    public Map<String, Double> terms(Inputs inputs, WordTerms words) {
        Map<String, Double> terms = new LinkedHashMap<>(Map.of("bias", 0.0));
        for (Evidence input : Evidence.ALL) {
            double weight = weights[input.ordinal()];
            if (weight == 0) {
                continue;
            }
            if (!input.feature.isEmpty()) {
                terms.merge(input.feature, term(input, inputs), Double::sum);
            } else if (input.wording != null || inputs.get(input) > input.floor) {
                words.add(input, weight, terms);
            }
        }
        terms.replaceAll((feature, term) -> fixedPoint(term));
        double explained =
                terms.values().stream().mapToDouble(Double::doubleValue).sum();
        terms.put("bias", score(inputs) - explained);
        return terms;
    }

    public static double fixedPoint(double value) {
        return TreeNodes.rounded(Math.clamp(value, -LIMIT, LIMIT));
    }

    /** Writes all inputs. */
    public void write(ModelWriter to) throws IOException {
        write(to, Evidence.ALL.size());
    }

    /** Writes the first inputs. The others must have no weight. */
    void write(ModelWriter to, int inputs) throws IOException {
        to.writeDouble(bias);
        to.writeEach(inputs, i -> to.writeDouble(weights[i]));
        to.writeEach(inputs, i -> to.writeDouble(means[i]));
    }

    public static Regression read(ModelReader from) {
        return read(from, Evidence.ALL.size());
    }

    static Regression read(ModelReader from, int inputs) {
        return new Regression(
                from.readDouble("bias"),
                Arrays.copyOf(from.readDoubles(inputs, "weights"), Evidence.ALL.size()),
                Arrays.copyOf(from.readDoubles(inputs, "means"), Evidence.ALL.size()));
    }
}
