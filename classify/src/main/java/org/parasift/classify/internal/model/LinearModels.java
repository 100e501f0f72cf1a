package org.parasift.classify.internal.model;

import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.pipeline.score.LinearScorer;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.FeatureRecipe;

/** Creates large linear models without an intermediate array of double-precision weights. */
public final class LinearModels {
    private LinearModels() {}

    /**
     * Creates the same model as {@link ModelImpl#linear(FeatureRecipe, List, Link, double[], long[], double[], Knowledge)}, but
     * reads the weights from a function.
     *
     * @param recipe the features to extract
     * @param labels the labels in sorted order, at least two
     * @param link how scores become probabilities
     * @param bias the bias of each label
     * @param keys the distinct feature keys, in any order
     * @param weights returns the weight at index {@code feature * labels.size() + label}; it is not retained
     * @param knowledge the learned data that the recipe requires
     * @return the model
     * @throws IllegalArgumentException if the sizes do not match, a key is repeated or a weight is not finite
     */
    public static ModelImpl of(
            FeatureRecipe recipe,
            List<String> labels,
            Link link,
            double[] bias,
            long[] keys,
            IntToDoubleFunction weights,
            Knowledge knowledge) {
        if (labels.size() == 2) { // usually stored as one column of differences, so the array is small
            double[] all = IntStream.range(0, Math.multiplyExact(keys.length, 2))
                    .mapToDouble(weights)
                    .toArray();
            return ModelImpl.linear(recipe, labels, link, bias, keys, all, knowledge);
        }
        return new ModelImpl(
                recipe, labels, link, new LinearScorer(LinearWeights.sorted(bias, keys, weights)), knowledge);
    }
}
