package org.parasift.bench.internal.templates;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.parasift.train.fit.TwoClassRegression;

/** Fits a logistic regression to features that have names. */
final class NamedRegression {
    private static final long SEED = 1;

    /** A labelled row, whose loss is scaled by its weight. */
    record Example(Map<String, Double> features, boolean spam, double weight) {}

    private NamedRegression() {}

    /**
     * Returns the weight of each feature.
     *
     * @param cost the inverse regularization strength
     * @param minSupport a feature is left out unless the examples that have it weigh this much together
     */
    static Map<String, Double> fit(List<Example> examples, double cost, double minSupport) {
        Map<String, Double> support = new HashMap<>();
        examples.forEach(one -> one.features.keySet().forEach(name -> support.merge(name, one.weight, Double::sum)));
        support.values().removeIf(sum -> sum < minSupport);
        Map<String, Integer> columns = new HashMap<>();
        support.keySet().stream().sorted().forEachOrdered(name -> columns.put(name, columns.size()));
        TwoClassRegression regression = new TwoClassRegression(columns.size());
        for (Example one : examples) {
            List<String> names = new ArrayList<>(one.features.keySet());
            names.retainAll(columns.keySet());
            names.sort(null);
            int[] indices = new int[names.size()];
            float[] values = new float[names.size()];
            for (int i = 0; i < indices.length; i++) {
                indices[i] = columns.getOrDefault(names.get(i), 0);
                values[i] = one.features.getOrDefault(names.get(i), 0.0).floatValue();
            }
            regression.add(indices, values, one.spam, one.weight);
        }
        double[] fitted = regression.fit(cost, SEED);
        Map<String, Double> weights = new HashMap<>();
        columns.forEach((name, column) -> weights.put(name, fitted[column]));
        return weights;
    }
}
