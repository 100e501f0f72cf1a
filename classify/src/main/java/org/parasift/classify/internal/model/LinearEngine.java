package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.WeightSections;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.math.weights.WeightChanges;
import org.parasift.classify.internal.score.LinearScorer;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.Recipe;

/** A general text classifier with one weight per feature and label. */
public final class LinearEngine extends Engine {
    private final LinearWeights weights;

    private LinearEngine(CommonParts common, LinearScorer scorer) {
        super(common, scorer);
        common.requireScoresToChoose(scorer);
        this.weights = scorer.weights();
    }

    /** Creates an engine from one column of weights per label, or from the log-odds of the second of two. */
    public static LinearEngine of(CommonParts common, LinearWeights weights) {
        return new LinearEngine(
                common,
                new LinearScorer(common.knowledge().idf().map(weights::sharing).orElse(weights)));
    }

    /**
     * Creates an engine whose probabilities are the link applied to {@code bias + sum of value * weight}. Weights are stored in
     * single precision.
     *
     * @param bias one intercept per label
     * @param keys distinct feature keys, in any order
     * @param weights returns the weight at index {@code feature * labels + label}; it is not retained
     * @throws IllegalArgumentException if the sizes do not match, a key is repeated or a weight is not finite
     */
    public static LinearEngine of(CommonParts common, double[] bias, long[] keys, IntToDoubleFunction weights) {
        if (common.labels().size() != 2) {
            return of(common, LinearWeights.sorted(bias, keys, weights));
        }
        // Two labels are usually stored as one column of differences, so the array is small.
        double[] all = IntStream.range(0, Math.multiplyExact(keys.length, 2))
                .mapToDouble(weights)
                .toArray();
        return of(common, WeightChanges.ofTwo(common.link(), bias, keys, all));
    }

    /** Creates an engine whose features use no learned tables. */
    public static LinearEngine of(
            Recipe recipe, List<String> labels, Link link, double[] bias, long[] keys, double[] weights) {
        return of(recipe, labels, link, bias, keys, weights, Knowledge.NONE);
    }

    /** Creates an engine from an array with the weight at index {@code feature * labels + label}. */
    public static LinearEngine of(
            Recipe recipe,
            List<String> labels,
            Link link,
            double[] bias,
            long[] keys,
            double[] weights,
            Knowledge knowledge) {
        int count = labels.size();
        if (bias.length != count || weights.length != (long) keys.length * count) {
            throw new IllegalArgumentException(bias.length + " biases and " + weights.length + " weights for "
                    + keys.length + " features of " + count + " labels");
        }
        return of(new CommonParts(recipe, labels, link, knowledge), bias, keys, i -> weights[i]);
    }

    static LinearEngine read(ModelContainer file, CommonParts common) {
        return file.required(
                "LINR",
                from -> of(
                        common.withLink(CommonParts.readLink(from)),
                        WeightSections.readWeights(from, common.knowledge().idf())));
    }

    @Override
    void writeScorer(ModelWriter out) throws IOException {
        out.section("LINR", to -> {
            to.writeByte(common().link().ordinal());
            WeightSections.writeWeights(weights, common().knowledge().idf(), true, to);
        });
    }

    @Override
    public Optional<LinearWeights> featureWeights() {
        return Optional.of(weights);
    }

    @Override
    Engine with(CommonParts other) {
        return of(other, weights);
    }

    @Override
    Engine compact(int mostFeatures) {
        LinearWeights small = WeightChanges.compact(weights, mostFeatures);
        return of(common().withKnowledge(WeightChanges.only(small, common().knowledge())), small);
    }
}
